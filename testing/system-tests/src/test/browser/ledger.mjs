// A ledger in the web console. LedgerScreenTest has let globex propose a release.
import { address, inBrowser, inspect } from "./browser.mjs";

await inBrowser(async (page) => {
  await page.goto(address.href);
  await page.getByRole("navigation").getByRole("link", { name: "Ledgers" }).click();
  await page.getByRole("row", { name: /umbrella.*25 %/ }).waitFor();
  await page.getByRole("row", { name: /globex.*<b>new<\/b>.*waiting/ }).waitFor();
  await inspect(page, "ledgers");
  await page.setViewportSize({ width: 375, height: 800 });
  await inspect(page, "ledgers-phone");
});
