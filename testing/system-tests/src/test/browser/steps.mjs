// What a user does on any screen, in the page of the running scenario.
import assert from "node:assert/strict";
import { address } from "./browser.mjs";

export let page;
export const usePage = (opened) => void (page = opened);

export const link = (name) => page.getByRole("link", { name }).first();
export const press = (name) => page.getByRole("button", { name, exact: true }).click();
/** Presses a button by the keyboard, because data that is still loading may move it during a click. */
export const enter = (name) => page.getByRole("button", { name, exact: true }).press("Enter");
export const see = (text) => page.getByText(text).first().waitFor();
export const fact = (name) => page.locator(`dt:text-is("${name}") + dd`).innerText();

export async function open(screen) {
  const navigation = page.getByRole("navigation");
  if (page.viewportSize().width < 800) {
    await navigation.waitFor({ state: "hidden" });
    await press("Menu");
  }
  await navigation.getByRole("link", { name: screen }).click();
}

export async function takeOver() {
  const response = page.waitForResponse(/take-over/);
  await press("Take over");
  assert.equal((await (await response).json()).changed, true);
}

/** The titles of the screens in a group of the navigation. */
export const screensOf = (group) => page.getByRole("navigation").getByRole("group", { name: group }).getByRole("link").allInnerTexts();

/** Asks the REST API, with a POST if there is a body. */
export async function api(route, body) {
  const response = await fetch(`${address.origin}/api/v1/${route}`, {
    headers: { Authorization: `Bearer ${address.hash.split("=")[1]}` },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
  const answer = await response.json();
  assert.ok(response.ok, `${route}: ${answer.message}`);
  return answer;
}

/** Lets a function change the answers of a route, which it gets with the request's parameters. */
export const alter = (route, change) => page.route((url) => url.pathname === `/api/v1/${route}`, async (asked) => {
  const parameters = new URL(asked.request().url()).searchParams;
  await asked.fulfill({ json: change(await api(`${route}?${parameters}`), parameters) });
});

/** Answers a route in place of the console, with an object or a string of JSON. */
export const answer = (route, reply) => page.route((url) => url.pathname === `/api/v1/${route}`, async (asked) => {
  const json = await reply(asked.request());
  await asked.fulfill({ status: json.code ? 409 : 200, body: typeof json === "string" ? json : JSON.stringify(json) });
});

/** Waits until a step has made the page ask a route, and returns the function that answers it. */
export async function withhold(route, step = () => {}) {
  let asked, reply;
  const [question, json] = [new Promise((resolve) => (asked = resolve)), new Promise((resolve) => (reply = resolve))];
  await answer(route, () => (asked(), json));
  await step();
  await question;
  return reply;
}
