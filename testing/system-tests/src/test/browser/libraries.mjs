// The screens of plans, units, processes, SQL, streams and graphs.
import assert from "node:assert/strict";
import { address, inspect } from "./browser.mjs";
import { answer, api, enter, fact, link, open, page, press, see, withhold } from "./steps.mjs";

export default {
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
    await assert.rejects(api(`plans/${await fact("Id")}/approve`, { wave: 2 }), /wave 2 does not wait for an approval/);
    await press("Approve wave 3");
    await see("plan completed");
    await press("Roll back");
    await see("2 rolled back, 1 skipped");
  },

  /** Long lists, and answers that come late. Only the registers are real. */
  async lists() {
    const parametersOf = (request) => Object.fromEntries(new URL(request.url()).searchParams);
    const names = Array.from({ length: 150 }, (_, i) => `name-${i}`);
    const holder = { node: "shop", task: null, age: 1 };
    await answer("locks", (request) => {
      const { name = "", limit } = parametersOf(request);
      const found = names.filter((it) => it.includes(name)).map((it) => ({ name: it, token: 1, holder, waiters: [] }));
      return { locks: found.slice(0, limit), total: found.length };
    });
    await page.goto(address.href);
    await open("Coordination");
    await see("and 50 more");
    await press("Show more locks");
    await see("name-149");
    await page.getByLabel("Name of the lock").fill("name-77");
    await page.getByText("name-149").waitFor({ state: "detached" });
    await see("name-77");

    const plan = { id: "big", name: "big", submitted: "2020-02-03T04:05:06Z", state: "failed", tasks: { failed: 149, paused: 1 } };
    await answer("plans/big", (request) => {
      const { tenant = "", limit } = parametersOf(request);
      const task = (it) => ({ tenant: it, wave: 1, state: "failed", detail: "", stages: [], times: { duration: null }, orders: ["retry"] });
      return { plan, tasks: names.filter((it) => it.includes(tenant)).slice(0, limit).map(task) };
    });
    await page.goto(`${address.origin}/#/plans/big`);
    await page.getByRole("button", { name: "Resume" }).waitFor();
    await page.getByLabel("Name of the tenant").fill("name-140");
    await page.getByRole("button", { name: "Retry name-140" }).waitFor();

    await open("Plans");
    const reply = await withhold("plan-check", () => enter("Check"));
    await page.getByLabel("Plan, in YAML").fill("name: another");
    reply({ tasks: [], warnings: [], rules: [] });
    await see("The text has changed meanwhile");
    assert.equal(await page.getByRole("button", { name: "Start" }).count(), 0);
    await page.unrouteAll({ behavior: "ignoreErrors" });

    for (const key of ["a", "a "]) await api("registers/spaced/put", { key, json: "1" });
    for (const [asked, found] of [["a%20", "a "], ["%20a", "a"]]) {
      assert.deepEqual((await api(`registers/spaced?key=${asked}`)).registers.map((it) => it.key), [found]);
    }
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
    await run("select 'the later query' as label");
    await page.getByRole("cell", { name: "the later query" }).waitFor();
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
