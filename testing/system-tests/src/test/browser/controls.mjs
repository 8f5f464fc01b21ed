// What the kit does for every screen. Each part makes up the answers that it needs, and leaves the cluster as it is.
import assert from "node:assert/strict";
import { address, inspect, proxy } from "./browser.mjs";
import { alter, answer, enter, link, open, page, press, see, withhold } from "./steps.mjs";

/** A screen as a user would write it. */
const STOCK = `
  import { html, useApi, order, post, count, Action, Form, Loaded, Table, Time } from "hypha";
  export default () => html\`<h1>Stock</h1><\${Loaded} from=\${useApi("stock")}>\${({ articles, at, total, price }) => html\`
    <p><\${Time} of=\${at} /></p>
    <p>\${total} = \${count(total)}, \${total > 5 ? "many" : "few"}, \${JSON.stringify([price])}</p>
    <\${Table} label="Stock" columns=\${["Article", "Action"]} rows=\${articles} id=\${(it) => it.name} cells=\${(it) => [
      it.name.trim(),
      html\`<\${Action} run=\${() => order("sell", it, "It was sold before.")}>\${it.verb ?? "Sell"} \${it.name}<//>\`,
    ]} />
    <\${Form} button="Count" send=\${() => post("sell", { name: "all" })} />\`}<//>\`;`;

const button = (name) => page.getByRole("button", { name, exact: true });
const articles = () => page.locator("tbody td:first-child").allInnerTexts();
let stock, sold, sell, tick;

/** Changes the stock, and waits until the page shows that. */
async function restock(names, verb) {
  stock = JSON.stringify({ articles: names.map((name) => ({ name, verb })), total: ++tick, price: 1 });
  await update();
  await see(`${tick} = ${tick},`);
}

const update = () => page.evaluate(() => import("./kit/api.js").then(({ live }) => live.refresh()));

async function openStock() {
  [sold, sell, tick] = [[], () => ({ changed: true }), 0];
  stock = '{"articles": [], "at": "2020-02-03T04:05:06Z", "total": 72057594037927937, "price": 1234.567890123456789012}';
  await alter("session", (it) => ({ ...it, pages: [...it.pages, { name: "stock", title: "Stock", group: "data" }] }));
  await page.route("**/pages/stock.js", (asked) => asked.fulfill({ contentType: "text/javascript", body: STOCK }));
  await answer("stock", () => stock);
  await answer("sell", (request) => (sold.push(request.postDataJSON().name), sell()));
  await page.goto(address.href);
  await open("Stock");
}

async function timesAndNumbers() {
  await see("72057594037927937 = 72,057,594,037,927,937, many, [1234.567890123456789012]");
  assert.match(await page.locator("time").innerText(), /^Feb [23], 2020, \d\d:\d\d:06 [A-Z]+/);
  stock = '{"articles": [], "total": 3.0, "price": [1.10, 0.00, 2.50E+7, 1.0E-4, 100]}';
  await update();
  await see("3 = 3, few, [[1.10,0.00,2.50E+7,0.0001,100]]");
}

async function rowsStayUnderThePointerAndTheFocus() {
  await restock(["apples", "figs", "pears"]);
  await button("Sell figs").hover();
  const place = await button("Sell figs").boundingBox();
  await restock(["a new article with a long name", "pears", "figs"]);
  assert.deepEqual(await articles(), ["apples", "figs", "pears", "a new article with a long name"]);
  assert.deepEqual(await button("Sell figs").boundingBox(), place);
  await inspect(page, "held-rows");
  await page.getByRole("heading").hover();
  await page.locator("caption").waitFor({ state: "detached" });
  assert.deepEqual(await articles(), ["a new article with a long name", "pears", "figs"]);

  await page.keyboard.press("Tab");
  await button("Sell pears").focus();
  await restock(["figs", "pears"]);
  assert.deepEqual(await articles(), ["a new article with a long name", "pears", "figs"]);
  await button("Count").focus();
  await page.locator("caption").waitFor({ state: "detached" });
}

async function clicksDoWhatWasSeen() {
  await page.evaluate(() => {
    const now = performance.now();
    let calls = 0;
    performance.now = () => now + ++calls / 1000; // so that a slow machine still clicks at once
  });
  await button("Sell figs").hover();
  await restock(["figs", "pears"], "Burn");
  await page.mouse.down();
  await page.mouse.up();
  await see("The page changed just before your click");
  await page.evaluate(() => delete performance.now);
  assert.deepEqual(sold, []);

  for (const name of ["Burn figs", "Count"]) {
    const answered = page.waitForResponse(/sell/);
    await button(name).click();
    await answered;
    await page.getByLabel("Working").waitFor({ state: "detached" });
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
  }
  await restock(["figs", "pears"]);
  assert.deepEqual(sold, ["figs", "all"]);
}

async function noticesOutlastTheirButtons() {
  const replies = { figs: [{ changed: false }, "It was sold before."], pears: [{ code: "HYP-API-006", message: "they have rotted" }, "they have rotted"] };
  // A refusal is handed over only for some seconds.
  await page.evaluate(() => {
    const [now, at] = [Date.now, Date.now()];
    Date.now = () => at;
    window.thaw = () => void (Date.now = now);
  });
  for (const [name, [reply, text]] of Object.entries(replies)) {
    await restock([name]);
    sell = () => ((stock = '{"articles": [], "total": 0}'), reply);
    await press(`Sell ${name}`);
    await page.getByRole("table").waitFor({ state: "detached" });
    await page.getByRole("alert").getByText(text).waitFor();
  }
  await page.evaluate(() => thaw());
  await inspect(page, "order-notice");
  await press("Dismiss");
}

async function aCrashIsShownOnce() {
  await page.evaluate(() => addEventListener("error", (event) => event.preventDefault()));
  stock = '{"articles": [{"name": 5}], "total": 1}';
  await update();
  await see(/This screen failed \(TypeError/);
  assert.equal(await page.locator("main :is(h1, table, form)").count(), 0);
  stock = '{"articles": [{"name": "plums"}], "total": 1}';
  await press("Try again");
  await button("Sell plums").waitFor();
  assert.equal(await page.getByRole("table").count(), 1);
}

async function lateDataHaveAnAge() {
  const reply = await withhold("stock");
  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 15_000;
  });
  await see(/Last updated \d+ s ago/);
  await inspect(page, "late");
  reply(stock);
  await page.getByText("Last updated").waitFor({ state: "detached" });
}

async function aChosenFunctionStays() {
  const parameters = [{ name: "customer", type: "String" }];
  let names = ["a.Mail.send", "a.Reports.monthly", "b.Reports.monthly"];
  await answer("functions", () => ({ functions: names.map((name) => ({ name, id: name, nodes: ["worker-1"], parameters })) }));
  await page.goto(`${address.origin}/#/tasks/new`);
  await page.locator("main select").selectOption({ label: "b.Reports.monthly(String customer)" });
  await page.getByRole("textbox").fill("acme");
  names = names.slice(0, 2);
  await see("No worker that answers has Reports.monthly");
  await press("Run");
  await see("Reports.monthly was not called");
  assert.equal(await page.locator("main select").inputValue(), "b.Reports.monthly");
  assert.equal(await page.getByRole("textbox").inputValue(), "acme");
  await inspect(page, "kept-choice");
}

async function aProxyWithoutItsAddressIsNamed() {
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.goto((await proxy("/hypha/", { host: address.host })) + address.hash);
  await link("Plans").click();
  await enter("Check");
  await page.getByRole("alert").getByText("name it with --url").waitFor();
}

export async function controls() {
  await openStock();
  await timesAndNumbers();
  await rowsStayUnderThePointerAndTheFocus();
  await clicksDoWhatWasSeen();
  await noticesOutlastTheirButtons();
  await aCrashIsShownOnce();
  await lateDataHaveAnAge();
  await aChosenFunctionStays();
  await aProxyWithoutItsAddressIsNamed();
}
