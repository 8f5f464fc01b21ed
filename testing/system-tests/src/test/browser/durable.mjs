// The screens of durable calls and schedules.
import assert from "node:assert/strict";
import { address, inspect } from "./browser.mjs";
import { api, enter, fact, link, open, page, press, see, takeOver } from "./steps.mjs";

/** Its alert has the same title. */
const finding = (title) => page.locator('a[href^="#/durable"]', { hasText: title });
const run = (name, values) => api("tasks", { function: `dev.hypha.samples.dev.${name}`, arguments: values });
const visit = (query) => page.evaluate((hash) => (location.hash = hash), `#/durable?${new URLSearchParams(query)}`);
const heading = (name) => page.getByRole("heading", { name }).waitFor();

async function send(name, json) {
  const field = page.getByLabel(`Value of ${name}`);
  await field.fill(json);
  await field.press("Enter");
}

/** A saga gets a signal of the wrong type, and then two right ones at once. */
async function blockedWorkflow() {
  await run("Exchanges.open", { ticket: "ticket 7", order: 7 });
  await visit({ id: "ticket 7" });
  await page.getByRole("table", { name: "Sleeps and signals" }).getByRole("row", { name: /answer first of several/ }).waitFor();
  await page.getByLabel("Value of withdrawn").waitFor();
  await send("returned", '"two"');
  await page.getByLabel("Value of returned, in JSON, for a java.lang.Integer").waitFor();
  await inspect(page, "durable-blocked");
  await open("Now");
  await finding("1 workflow is blocked").click();
  await link("ticket 7").click();
  await page.getByLabel("Value of returned").waitFor();
  await press("Freeze");
  await page.route(/durable\/signal/, async (asked) => {
    await api("durable/signal", { id: "ticket 7", name: "returned", json: "2" }); // a colleague is quicker
    await asked.continue();
  }, { times: 1 });
  await send("returned", "3");
  await see("The value 3 was dropped");
  await page.reload();
  await heading("ticket 7 succeeded");
  await enter("Show values");
  assert.equal(await page.getByLabel("Result", { exact: true }).innerText(), "2");
  assert.equal(await page.getByLabel("Arguments", { exact: true }).innerText(), '{\n  "order": 7\n}');
  await inspect(page, "durable-values");
  await link(/^Log of attempt/).click();
  await heading(/Exchanges.exchange ticket 7/);
}

/** Two workflows, whose ids differ by a space, wait for steps that are retried in an hour. */
async function stepsAndSpaces() {
  for (const ticket of ["ticket 13", "ticket 13 "]) await run("Exchanges.open", { ticket, order: 13 });
  await visit({});
  await page.locator('dt:text-is("Delayed") + dd').getByRole("link", { name: "2", exact: true }).click();
  await page.getByRole("row", { name: /price .*the invoice of order 13 is missing/ }).nth(1).waitFor();
  await visit({ id: "ticket 13 " });
  await page.locator("p.lead").getByRole("link", { name: /price$/ }).waitFor();
  assert.match(await page.getByRole("table", { name: "Steps" }).getByRole("row").nth(1).innerText(), /^price/);
  await page.getByText("By name", { exact: true }).click();
  await page.getByLabel("Kind").selectOption("message");
  await page.getByLabel("Name or topic").fill("notes");
  await page.getByLabel("Its JSON").fill('"call back"');
  await press("Send by name");
  await page.getByRole("row", { name: /^notes\/.* message unread/ }).waitFor();
  await inspect(page, "durable-steps");
  await press("Cancel");
  await heading(/“ticket\s13\s” cancelled/);
  // Its worker notes a wait in the store only at its next look.
  const other = async () => (await api("durable/call?id=ticket+13")).status.state;
  while ((await other()) === "running") await page.waitForTimeout(100);
  assert.equal(await other(), "waiting");
}

/** The order is for the one call that fitted at the question, and survives a lost answer. */
async function orderForAll() {
  await visit({});
  await page.getByLabel("State").selectOption("waiting");
  await page.getByLabel("Id begins with").fill("ticket");
  await press("Show");
  await press("Cancel all…");
  await see("Cancel 1 call?");
  await run("Exchanges.open", { ticket: "ticket 8", order: 8 });
  await link("ticket 8").waitFor();
  await inspect(page, "durable-question");
  await page.route(/cancel-all/, (asked) => asked.fulfill({ body: "cut off" }), { times: 1 });
  await press("Cancel 1 call");
  await see("The console does not answer");
  await page.reload();
  await see("An order to cancel 1 call has not been answered.");
  await press("Cancel 1 call");
  await see("1 call cancelled.");
  await link("ticket 13").waitFor({ state: "hidden" });
  assert.equal((await api("durable/cancel", { id: "ticket 8" })).changed, true);
}

export default {
  async durable() {
    await page.goto(address.href);
    await finding("1 durable call failed").click();
    await link("refund/13").waitFor();
    await inspect(page, "durable-failed");
    await link("refund/13").click();
    await see("the invoice of order 13 is missing");
    await inspect(page, "durable-call");
    await takeOver();
    const retried = page.waitForResponse(/durable\/retry/);
    await press("Run again");
    assert.ok((await retried).ok());
    await press("Cancel");
    await page.getByRole("heading", { name: "refund/13 cancelled" }).waitFor();
    await press("Delete");
    await link("refund/12").click();
    await page.getByRole("row", { name: /approved signal waiting/ }).getByRole("img").waitFor();
    await page.getByRole("cell", { name: "1011", exact: true }).waitFor();
    await inspect(page, "durable-timeline");
    await page.getByLabel("Value of approved").fill("true");
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "durable-phone");
    await press("Send");
    await page.getByRole("heading", { name: "refund/12 succeeded" }).waitFor();
    await page.setViewportSize({ width: 1280, height: 800 });
    await blockedWorkflow();
    await stepsAndSpaces();
    await orderForAll();
  },

  async schedule() {
    const runs = (state) => page.getByRole("row", { name: new RegExp(`hypha:schedule/leap/.* ${state}`) });
    await page.goto(address.href);
    await open("Durable calls");
    await page.getByRole("link", { name: "leap", exact: true }).click();
    await page.locator('dt:text-is("Next") + dd time').waitFor();
    assert.match(await fact("Next"), /^((Feb 29|Mar 1)(, \d{4})?, )?\d\d:\d\d:00 [A-Z]{2}/);
    await press("Pause");
    await page.getByRole("heading", { name: "Schedule leap paused" }).waitFor();
    await open("Now");
    await link("1 schedule paused").click();
    await page.getByRole("row", { name: /^leap .* paused/ }).getByRole("link").click();
    await takeOver();
    await press("Run now");
    await runs("succeeded").waitFor();
    await page.getByLabel("From", { exact: true }).fill("2016-01-01T00:00");
    await page.getByLabel("To, or empty for now").fill("2021-01-01T00:00");
    await press("Backfill");
    await see("2 submitted, 0 stored already");
    await runs("queued").nth(1).waitFor();
    await inspect(page, "schedule");
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "schedule-phone");
    await press("Resume");
    await runs("succeeded").nth(2).waitFor();
    await press("Remove");
    await page.getByRole("heading", { name: "Durable calls" }).waitFor();
    await page.getByRole("heading", { name: "Schedules" }).waitFor({ state: "hidden" });
  },
};
