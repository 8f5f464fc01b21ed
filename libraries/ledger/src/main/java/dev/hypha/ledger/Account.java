package dev.hypha.ledger;

/// The tokens of a member. It is the register `account/NAME` of the space `ledger`.
///
/// @param member its name
/// @param balance all its tokens
/// @param bonded those that it offers as its weight in a later roster
/// @param bound those that are its weight now, until the next roster
public record Account(String member, long balance, long bonded, long bound) {
    /// The tokens that it can transfer.
    ///
    /// @return those that are neither bonded nor bound
    public long free() {
        return balance - Math.max(bonded, bound);
    }

    /// Checks a number of tokens.
    ///
    /// @param amount the number
    /// @throws LedgerException unless it is from 1 to [Member#WEIGHT_MAX]
    public static void checkAmount(long amount) {
        if (amount < 1 || amount > Member.WEIGHT_MAX) {
            throw new LedgerException(
                    "HYP-LEDGER-007 an amount is a whole number from 1 to " + Member.WEIGHT_MAX + ", was " + amount);
        }
    }
}
