// An alert in the web console. DevAlertsTest has made Shop.charge slow on worker-2.
import assert from "node:assert/strict";
import { address, inBrowser, inspect } from "./browser.mjs";

await inBrowser(async (page) => {
  const title = "Shop.charge is slow on worker-2";
  await page.goto(address.href);
  await page.getByRole("link", { name: title, exact: true }).waitFor();
  assert.equal(await page.getByRole("heading", { level: 2 }).first().innerText(), "Alerts");
  await inspect(page, "alerts-now");

  await page.getByRole("link", { name: title, exact: true }).click();
  await page.locator(".plot canvas").waitFor();
  await page.getByText("Tasks that ran then").waitFor();
  await inspect(page, "alert");
  await page.getByLabel("Comment").fill("<b>known</b>");
  await page.getByRole("button", { name: "Silence", exact: true }).click();
  await page.getByText("Silenced by").waitFor();

  await page.getByRole("navigation").getByRole("link", { name: "Alerts" }).click();
  await page.getByRole("cell", { name: "<b>known</b>" }).waitFor();
  await inspect(page, "alerts");
  await page.setViewportSize({ width: 375, height: 800 });
  await inspect(page, "alerts-phone");
  await page.getByRole("button", { name: "End the silence" }).click();
  await page.getByRole("cell", { name: "<b>known</b>" }).waitFor({ state: "detached" });
});
