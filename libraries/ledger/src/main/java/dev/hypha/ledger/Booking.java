package dev.hypha.ledger;

/// A change of a member's balance. It is the register `booking/MEMBER/NUMBER` of the space `ledger`.
///
/// @param number its place in the member's history, from 1
/// @param kind `issue`, `transfer`, `send` or `import`
/// @param amount negative if the member has paid
/// @param balance the member's tokens afterwards
/// @param other the other member, or the ledger of an import; empty for an issue
/// @param id the payer's id of the payment; empty if it has none
public record Booking(long number, String kind, long amount, long balance, String other, String id) {}
