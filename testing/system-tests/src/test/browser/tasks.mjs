// The screens of tasks.
import assert from "node:assert/strict";
import { address, followByKeys, inspect, timed } from "./browser.mjs";
import { api, link, open, page, press, see } from "./steps.mjs";

export default {
  async timeline() {
    const lane = (name) => page.getByRole("group", { name });
    await page.goto(address.href);
    await open("Tasks");
    await see("waits by itself");
    await link("Timeline by worker").click();
    await see("only a sample of the calls");
    await page.getByLabel("Caller").fill("nightly");
    await see("At least 13 calls");
    await lane("worker-3").getByText("0 calls").waitFor();
    await lane("worker-2").getByText("1 waits by itself").waitFor();
    assert.equal(await lane("worker-1").locator(".track i").count(), 1);
    const straggler = lane("worker-2").getByTitle("<b>hall</b>");
    const [bar, track] = [await straggler.boundingBox(), await lane("worker-2").locator(".track").boundingBox()];
    assert.ok(Math.abs(bar.x + bar.width - track.x - track.width) < 3, "a call that runs reaches the end of the axis");
    await link("<b>hall</b>").waitFor();
    await inspect(page, "timeline");

    await page.getByLabel("Function").fill("charge");
    await see(/^12 calls in/);
    assert.equal(await lane("worker-1").locator(".track a").count(), 8);
    assert.equal(await page.locator(".track i").count(), 0);
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "timeline-phone");
    await lane("worker-2").locator(".track a").last().click();
    await see("It succeeded on worker-2");

    await open("Tasks");
    await link("Timeline by worker").click();
    await page.getByText(/^\d+ waits? for (its|their) calls$/).first().waitFor();
    assert.doesNotMatch(await page.getByRole("row").nth(1).innerText(), /waits for its calls/);
    await page.getByLabel("Function").fill("ship");
    await page.getByRole("row", { name: /waits for its calls/ }).first().waitFor();
  },

  async stuck() {
    const path = [link("Shop.reserve is slow"), link("order-1")];
    await page.goto(address.href);
    await see("It holds up Shop.checkout, Shop.ship.");
    assert.equal(await page.getByRole("link", { name: /Shop.(checkout|ship) is slow/ }).count(), 0);
    for (const step of path) await followByKeys(page, step);
    await see("Shop.waitForWarehouse");
    assert.ok(!page.url().includes("token"));
    await timed("two clicks to the frame", async () => {
      await page.goto(address.origin);
      for (const step of path) await step.click();
      await see("Shop.waitForWarehouse");
    });
    await page.goto(`${address.origin}/#/tasks?function=Shop.checkout`);
    await link("order-1").click();
    await page.getByRole("img", { name: "1 succeeded, 1 running" }).waitFor();
    await link("Deepest running child: Shop.reserve").click();
    await see("Shop.waitForWarehouse");
    await inspect(page, "stuck");
    await press("Cancel");
    await see("It was cancelled");
  },

  async failures() {
    const charge = async (name, attempts) => {
      const { id } = await api("tasks", { function: "dev.hypha.samples.dev.Shop.charge", arguments: [57], name, attempts });
      while ((await api(`tasks/${id}?waitSeconds=5`)).state !== "ended");
    };
    await charge("card-retried", 2);
    await charge("card-declined", 1);
    await page.goto(address.href);
    await page.clock.install({ time: Date.now() + 3 * 86_400_000 });
    await page.goto(`${address.origin}/#/tasks?show=failed&name=card-`);
    await see(/^1 call$/);
    assert.match(await page.locator("tbody time").innerText(), /^[A-Z][a-z]{2} \d+.*\d\d:\d\d:\d\d \S+$/);
    await inspect(page, "failed-calls");
    await page.getByLabel("Show").selectOption("Failed attempts");
    await see(/^2 attempts$/);
    await link("card-declined").click();
    await see("the card of order 57 was declined");
  },

  async many() {
    await page.goto(address.href);
    await link("Shop.inventory waits to start").waitFor();
    await timed("first rows of 100,000 tasks", async () => {
      await link("Shop.inventory waits to start").click();
      await see(/^100,000 tasks$/);
      await see(/^hall-\d+$/);
    });
    assert.ok((await page.locator("tr").count()) < 500);
    await page.screenshot({ path: "target/screens/many.png" });
    await page.keyboard.press("/");
    await page.keyboard.type("hall-90000");
    await see(/^1 task$/);
    await link("hall-90000").click();
    await see("it waits for a slot: 1 of 1 are taken");
  },

  async stopped(pid) {
    await page.goto(address.href);
    await open("Tasks");
    await see("on-worker-2");
    page.on("load", () => assert.fail("the page was loaded again"));
    const notice = page.getByText("worker-2 is missing here");
    process.kill(Number(pid), "SIGSTOP");
    try {
      await notice.waitFor();
      await see("on-worker-1");
      await inspect(page, "stopped");
      await open("Now");
      await see(/worker-2 (does not answer|is dead)/);
      await open("Tasks");
      await notice.waitFor();
    } finally {
      process.kill(Number(pid), "SIGCONT");
    }
    await notice.waitFor({ state: "detached" });
    await open("Now");
    await see("3 of 3");
  },

  /** Prints what the page shows in the end, as JSON. */
};
