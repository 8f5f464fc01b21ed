// What people do in the web console. BrowserTest prepares the cluster and names one of these in each line of the input.
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { address, followByKeys, inNewPage, inspect, proxy, timed, withBrowser } from "./browser.mjs";

let page;
const link = (name) => page.getByRole("link", { name }).first();
const press = (name) => page.getByRole("button", { name, exact: true }).click();
const see = (text) => page.getByText(text).first().waitFor();
const fact = (name) => page.locator(`dt:text-is("${name}") + dd`).innerText();

async function open(screen) {
  const navigation = page.getByRole("navigation");
  if (page.viewportSize().width < 800) {
    await navigation.waitFor({ state: "hidden" });
    await press("Menu");
  }
  await navigation.getByRole("link", { name: screen }).click();
}

async function takeOver() {
  const answer = page.waitForResponse(/take-over/);
  await press("Take over");
  assert.equal((await (await answer).json()).changed, true);
}

/** The titles of the screens in a group of the navigation. */
const screensOf = (group) => page.getByRole("navigation").getByRole("group", { name: group }).getByRole("link").allInnerTexts();

const scenarios = {
  async empty() {
    await page.goto(address.origin);
    await page.getByLabel("Token").fill("wrong");
    await press("Sign in");
    await see("does not know this token");
    await inspect(page, "sign-in");
    await page.getByLabel("Token").fill(` ${address.hash.split("=")[1]} `);
    await press("Sign in");
    for (const [screen, advice] of [["Now", "no task has run yet"], ["Jobs", "No jobs yet"], ["Tasks", "No task runs or waits"]]) {
      await open(screen);
      await see(advice);
      await inspect(page, `empty-${screen}`);
    }
    await link("Run a function").click();
    await page.locator("select:has-text('Shop.checkout')").selectOption({ label: "Shop.checkout(order)" });
    await page.getByLabel("order (int)").fill("five");
    await press("Run");
    await see("the arguments do not fit");
    await inspect(page, "submit");
    await page.getByLabel("order (int)").fill("5");
    await press("Run");
    await see('"parcel-5"');
    await see("order 5 is paid");
  },

  async plan() {
    await page.goto(address.href);
    await open("Plans");
    await see("No plans yet");
    const file = page.getByLabel("Plan, in YAML");
    await file.fill((await file.inputValue()).replace("    health: none\n", "").replace("pool: 20", "pool: <i>20</i>, health: none")
      .replace("pool: 50}}", "pool: 50, health: {type: http, instances: []}}}, {name: initech, wave: 3}") + "waves: [{wave: 3, approval: true}]");
    await press("Check");
    await page.getByRole("cell", { name: "<i>20</i>" }).first().waitFor();
    await see("wave 3 waits for an approval");
    await inspect(page, "plan-check");
    await press("Start");
    await see("waits for wave 2 (globex: failed)");
    await inspect(page, "plan-failed");
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "plan-phone");
    await press("Skip globex");
    await see("waits for the approval of wave 3");
    await press("Approve the wave");
    await see("plan completed");
    await press("Roll back");
    await see("2 rolled back, 1 skipped");
  },

  async durable() {
    await page.goto(address.href);
    await link("1 durable call failed").click();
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
  },

  async schedule() {
    const runs = (state) => page.getByRole("row", { name: new RegExp(`hypha:schedule/leap/.* ${state}`) });
    await page.goto(address.href);
    await open("Durable calls");
    await page.getByRole("link", { name: "leap", exact: true }).click();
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

  async units() {
    await page.goto(address.href);
    await open("Code and values");
    await page.getByRole("cell", { name: "shop", exact: true }).waitFor();
    await link("words:1").waitFor();
    await inspect(page, "units");
    await link("words:1").click();
    await page.getByLabel("Input").fill("<b>to</b> be");
    await press("Call");
    await page.locator("pre").getByText(/^\d$/).waitFor();
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "units-phone");
  },

  async processes() {
    await page.goto(address.href);
    await open("Processes");
    // A worker that has passed the call on may have an idle child too, which has had no call.
    const cell = (name) => ({ has: page.getByRole("cell", { name, exact: true }) });
    await page.getByRole("row").filter(cell("idle")).filter(cell("1")).waitFor();
    await see("it crashed with SIGSEGV");
    await inspect(page, "processes");
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "processes-phone");
  },

  async sql() {
    const run = (query) => page.getByLabel("Query").fill(query).then(() => press("Run"));
    await page.goto(address.href);
    await open("SQL");
    await page.getByRole("link", { name: "nodes", exact: true }).click();
    await page.getByRole("table", { name: "Result" }).getByRole("cell", { name: "worker-1", exact: true }).waitFor();
    await run("select nme from nodes");
    await page.getByRole("alert").getByText('"name"').waitFor();
    await run("select '<b>' || range as label, range - 1 as amount from range(4)");
    await page.getByRole("region", { name: "Chart" }).getByText("<b>3").waitFor();
    await inspect(page, "sql");
    await run("select sum(hash(range)) from range(1000000000000)");
    await see("computing");
    await press("Cancel");
    await see("the query was cancelled");
    await link("Busy processors").click();
    await page.locator("polyline").waitFor({ state: "attached" });
    await run("from tables limit 3");
    await see("3 rows");
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "sql-phone");
  },

  async stream(job) {
    await page.goto(address.href);
    await open("Jobs");
    await page.getByLabel("Job file").fill(job.replace("program: shop-traffic", "program: <b>shop</b>"));
    await press("Submit");
    await see("was '<b>shop</b>'");
    await page.getByLabel("Job file").fill(job);
    await press("Submit");
    const graph = page.getByRole("img", { name: "Graph of the steps" });
    const table = page.getByRole("table", { name: "Steps" });
    for (const text of [/^due \d/, /^[1-9][\d,.]*\/s$/]) await graph.getByText(text).first().waitFor();
    await table.getByText("has only reached").first().waitFor();
    const places = await graph.locator("g").evaluateAll((boxes) => boxes.map((it) => it.getAttribute("transform")));
    assert.equal(new Set(places).size, await table.locator("tbody tr").count());
    await inspect(page, "stream");
    await press("Pause");
    await see("The job is paused");
    await page.getByLabel("Name for a copy").fill("before-upgrade ");
    await press("Save");
    await page.getByRole("table", { name: "Savepoints" }).waitFor();
    await page.emulateMedia({ colorScheme: "dark" });
    await page.setViewportSize({ width: 375, height: 800 });
    await inspect(page, "stream-phone");
    await press("Delete before-upgrade");
    await see("has no savepoints");
    await open("Now");
    await link("The job shop-traffic is paused").click();
    await press("Resume");
    await open("Jobs");
    await page.getByRole("row").filter({ hasText: "running" }).getByText("client/developer (through").waitFor();
    await page.getByRole("row").filter({ hasText: "running" }).getByRole("link", { name: "shop-traffic" }).click();
    await press("Cancel");
    await see("The job was stopped");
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

  async everywhere() {
    const base = await proxy("/ops/hypha/");
    const foreign = [];
    page.on("request", (request) => request.url().startsWith(base) || foreign.push(request.url()));
    const policy = (await page.goto(base + address.hash)).headers()["content-security-policy"];
    assert.ok(policy.startsWith("default-src 'none'") && !policy.includes("unsafe"), policy);
    // No worker of the shop is broken, so one is made to look avoided.
    await page.route("**/api/v1/nodes", async (route) => {
      const json = await (await route.fetch()).json();
      json.nodes[0].avoidedBy = [{ caller: "shop", function: "a.Shop.charge", reason: "the last one: <img src=x>" }];
      await route.fulfill({ json });
    });
    const screens = {
      now: [() => open("Now"), "Shop.charge fails"],
      failed: [() => link("Shop.charge fails").click(), "the latest first"],
      retried: [() => link("order-7").click(), "Attempt 2"],
      tasks: [() => page.keyboard.press("2"), "All 297 of Shop.inventory"],
      task: [() => page.getByRole("table", { name: "Shop.checkout" }).getByText("order-1").click(), "Deepest running child"],
      nodes: [() => open("Nodes"), "Avoided nodes"],
      "failed-on-node": [() => page.getByRole("table", { name: "Failures by node" }).getByText("Shop.charge").first().click(), "was declined"],
      jobs: [() => open("Jobs"), "Submit a job"],
      coordination: [() => open("Coordination"), "shop/<b>stock</b>"],
      dev: [() => open("Dev cluster"), "Kill worker-1"],
    };
    for (const [colorScheme, width] of [["light", 1280], ["dark", 375]]) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 800 });
      for (const [name, [reach, text]] of Object.entries(screens)) {
        await reach();
        await see(text);
        await inspect(page, `${colorScheme}-${name}`);
      }
    }
    await press("Menu");
    await page.getByRole("navigation").waitFor();
    assert.deepEqual(await screensOf("Work"), ["Tasks", "Jobs", "Plans", "Durable calls"]);
    assert.deepEqual(await screensOf("Cluster"), ["Nodes", "Code and values", "Processes", "Ledgers", "SQL", "Dev cluster", "Alerts", "Coordination"]);
    assert.equal(await page.getByRole("group", { name: "Data" }).count(), 0, "an empty group is not shown");
    await inspect(page, "menu");
    await press("Menu");
    await open("Tasks");
    await page.getByLabel("Name of the call").fill('& "MÄRZ');
    await see(/^1 task$/);
    await link('<img src=x> & "März"').click();
    await press("Cancel");
    await see("It was cancelled");
    assert.equal(await page.locator("main img").count(), 0);
    assert.deepEqual(foreign, []);
    await page.unrouteAll({ behavior: "ignoreErrors" });
  },

  /** An hour of updates, each as soon as the one before has ended. */
  async heap() {
    await page.addInitScript((every) => {
      const { fetch } = window;
      const answers = new Map();
      const reading = [];
      let round = 0;
      // To save time, only some updates ask the server, and the others parse its last answer again.
      window.fetch = (url, options) => {
        const isDue = round % every === 0 && !String(url).includes("/connections"); // that route measures for a second
        if (isDue || !answers.has(url)) answers.set(url, fetch(url, { headers: options.headers }).then((it) => it.text()));
        reading.push(answers.get(url));
        return Promise.resolve({ ok: true, text: () => answers.get(url) });
      };
      window.setInterval = (refresh) => {
        window.update = async (times) => {
          for (let i = 0; i < times; i++, round++) {
            refresh();
            await Promise.all(reading.splice(0));
            await scheduler.postTask(() => {});
          }
        };
      };
    }, Number(process.env.ASK_EVERY ?? 20));
    await page.goto(address.href);
    const tab = await page.context().newCDPSession(page);
    async function heapAfter(updates) {
      for (const screen of ["Tasks", "Nodes", "Now"]) {
        await open(screen);
        await page.evaluate((times) => update(times), updates / 3);
      }
      await see("Needs attention");
      await tab.send("HeapProfiler.collectGarbage");
      return (await tab.send("Runtime.getHeapUsage")).usedSize;
    }
    const before = await heapAfter(60);
    const growth = ((await heapAfter(3600)) - before) / 1e6;
    console.log(`growth of the heap after 3,600 updates: ${growth.toFixed(1)} MB`);
    assert.ok(growth < 10);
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
  async recovery(job) {
    await page.goto(address.href);
    await open("Jobs");
    await page.getByLabel("Job file").fill(job.replace("every: 500", "every: 50").replace("scale: 17", "scale: 12").replace("iterations: 20000", "iterations: 20000000"));
    await press("Submit");
    await see("stored a checkpoint");
    const driver = await fact("Driver");
    const victim = (await fact("Workers")).split(", ").find((it) => !driver.endsWith(it));
    await open("Dev cluster");
    await press(`Kill ${victim}`);
    await open("Now");
    await link("The job ranks has recovered").click();
    await see(/worker \d is lost/);
    const from = await page.getByRole("cell", { name: "continued from the checkpoint" }).first().innerText();
    await press("Pause");
    await see(/It is paused after .* repeat 0 supersteps/);
    await page.reload(); // so that all numbers are from after the pause
    await see("It is paused after");
    await inspect(page, "recovery");
    const shown = { from, superstep: await fact("Superstep"), checkpointed: await fact("Last checkpoint"), recoveries: await fact("Recoveries") };
    await open("Dev cluster");
    await press(`Start ${victim}`);
    await see(`Kill ${victim}`);
    console.log(JSON.stringify(shown, (key, text) => (key ? Number(text.match(/\d+/)[0]) : text)));
  },
};

await withBrowser(async (browser) => {
  for await (const line of createInterface({ input: process.stdin })) {
    const [name, argument] = JSON.parse(line);
    await inNewPage(browser, (opened) => {
      page = opened;
      return scenarios[name](argument);
    });
    console.log("(passed)");
  }
});
