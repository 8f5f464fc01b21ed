// Counts the words of the input, in AssemblyScript. The package @extism/as-pdk wraps the same imports.
@external("extism:host/env", "input_length") declare function inputLength(): u64;
@external("extism:host/env", "input_load_u8") declare function inputByte(at: u64): u32;
@external("extism:host/env", "alloc") declare function allocate(length: u64): u64;
@external("extism:host/env", "store_u8") declare function storeByte(at: u64, value: u32): void;
@external("extism:host/env", "output_set") declare function setOutput(block: u64, length: u64): void;

export function count(): i32 {
  let words: u32 = 0;
  let inWord = false;
  for (let at: u64 = 0, length = inputLength(); at < length; at++) {
    const isLetter = inputByte(at) > 32;
    if (isLetter && !inWord) words++;
    inWord = isLetter;
  }
  const text = words.toString();
  const block = allocate(text.length);
  for (let at = 0; at < text.length; at++) storeByte(block + at, text.charCodeAt(at));
  setOutput(block, text.length);
  return 0;
}
