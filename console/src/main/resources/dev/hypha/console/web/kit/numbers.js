// Numbers whose digits JavaScript would round or drop, such as a long or a decimal.

/** Calculates and compares as the nearest double. As a string, in markup, in count and in JSON it has all its digits. */
export class Exact extends Number {
  constructor(rawJSON) {
    super(rawJSON);
    this.rawJSON = rawJSON;
  }

  toString() {
    return this.rawJSON;
  }

  toJSON() {
    return JSON.rawJSON(this.rawJSON);
  }
}

const significant = (number) => number.replace(/e.*/i, "").replace(/\D/g, "").replace(/^0+|0+$/g, "");

function isRounded(value, source) {
  if (source === String(value)) return false;
  return /^-?\d+$/.test(source) ? !Number.isSafeInteger(value) : significant(source) !== significant(String(value));
}

/** As in 1.10. Java writes each whole double with ".0", so that form stays a plain number, which is falsy if it is 0. */
const hasTrailingZero = (source) => /\.\d+0(e|$)/i.test(source);

const losesDigits = (value, source) => isRounded(value, source) || hasTrailingZero(source);

/** Parses JSON. Only the numbers that would lose digits become Exact. Older browsers do not tell the digits. */
export function parseExactly(text) {
  return JSON.parse(text, (_, value, context) =>
    (typeof value === "number" && context && losesDigits(value, context.source) ? new Exact(context.source) : value));
}
