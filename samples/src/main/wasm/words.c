// Counts the words of the input. It imports Extism's ABI directly; Extism's kit for C wraps the same imports.
#define IMPORT(name) __attribute__((import_module("extism:host/env"), import_name(#name)))
#define EXPORT(name) __attribute__((export_name(#name)))

typedef unsigned long long u64;

IMPORT(input_length) u64 input_length(void);
IMPORT(input_load_u8) int input_load_u8(u64 at);
IMPORT(alloc) u64 alloc(u64 length);
IMPORT(store_u8) void store_u8(u64 at, int value);
IMPORT(output_set) void output_set(u64 block, u64 length);

static void output(u64 number) {
    u64 digits = 1;
    for (u64 rest = number; rest >= 10; rest /= 10) digits++;
    u64 block = alloc(digits);
    for (u64 at = digits; at > 0; at--, number /= 10) store_u8(block + at - 1, '0' + number % 10);
    output_set(block, digits);
}

EXPORT(count) int count(void) {
    u64 words = 0, length = input_length();
    int in_word = 0;
    for (u64 at = 0; at < length; at++) {
        int is_letter = input_load_u8(at) > ' ';
        words += is_letter && !in_word;
        in_word = is_letter;
    }
    output(words);
    return 0;
}

// Counts the primes below a million, for the benchmark.
EXPORT(primes) int primes(void) {
    static char composite[1000000];
    u64 found = 0;
    for (unsigned n = 0; n < sizeof composite; n++) composite[n] = 0;
    for (unsigned n = 2; n < sizeof composite; n++) {
        if (composite[n]) continue;
        found++;
        for (unsigned multiple = 2 * n; multiple < sizeof composite; multiple += n) composite[multiple] = 1;
    }
    output(found);
    return 0;
}

EXPORT(spin) int spin(void) {
    for (volatile int forever = 1; forever;) {}
    return 0;
}
