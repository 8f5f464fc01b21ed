// The screen of a batch. BatchConsoleTest in `distribution` runs Parcels.java, which holds two of its inputs.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { address, inBrowser, inspect } from "./browser.mjs";

const inputs = Number(process.argv[2]);
const folder = process.argv[3];
const number = (value) => value.toLocaleString("en");

await inBrowser(async (page) => {
  const figure = (name, value) => page.locator("dl.large > div").filter({ hasText: new RegExp(`^${name}${value}$`) }).waitFor();
  const table = (name) => page.getByRole("table", { name });

  await page.goto(address.href);
  await figure("Done", number(inputs - 2));
  await figure("Total", number(inputs));
  await figure("Remembered", 40);
  await figure("Failed", inputs / 100);
  await figure("Time left", "(unknown|[1-9]\\d* (s|min))"); // a number only on a very slow machine
  await table("Running longest").getByRole("link", { name: `parcel-${Math.floor(inputs / 3)}`, exact: true }).waitFor();
  await table("Batches").getByRole("row", { name: /1\. Parcels.weigh.*done.*40 of 40/ }).waitFor();
  await inspect(page, "batch");
  await page.setViewportSize({ width: 390, height: 800 });
  await page.emulateMedia({ colorScheme: "dark" });
  await inspect(page, "batch-phone");

  const torn = table("Failed inputs").getByRole("row", { name: /<b>\d*77<\/b> is torn/ }).first().getByRole("link");
  const name = await torn.innerText();
  await torn.click();
  await page.getByRole("heading", { name: new RegExp(`Parcels.weigh.*${name}`) }).waitFor();
  await page.goBack();

  ["gate-1", "gate-2"].forEach((gate) => writeFileSync(`${folder}/${gate}`, ""));
  await page.getByRole("heading", { name: /ended with failures/ }).waitFor();
  await figure("Succeeded", number(inputs - 40 - inputs / 100));
  assert.equal(await table("Running longest").count(), 0);
});
