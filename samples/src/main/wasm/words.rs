//! Counts the words of the input, without crates. The crate `extism-pdk` wraps the same imports.
#![no_std]

#[link(wasm_import_module = "extism:host/env")]
extern "C" {
    fn input_length() -> u64;
    fn input_load_u8(at: u64) -> u32;
    fn alloc(length: u64) -> u64;
    fn store_u8(at: u64, value: u32);
    fn output_set(block: u64, length: u64);
}

#[no_mangle]
pub unsafe extern "C" fn count() -> i32 {
    let (mut words, mut in_word) = (0u64, false);
    for at in 0..input_length() {
        let is_letter = input_load_u8(at) > b' ' as u32;
        words += (is_letter && !in_word) as u64;
        in_word = is_letter;
    }
    let digits = words.max(1).ilog10() as u64 + 1;
    let block = alloc(digits);
    for at in (0..digits).rev() {
        store_u8(block + at, b'0' as u32 + (words % 10) as u32);
        words /= 10;
    }
    output_set(block, digits);
    0
}

#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    core::arch::wasm32::unreachable()
}
