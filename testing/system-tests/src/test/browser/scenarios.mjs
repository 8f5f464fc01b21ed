// What people do in the web console. BrowserTest prepares the cluster and names one of these in each line of the input.
import { createInterface } from "node:readline";
import { inNewPage, withBrowser } from "./browser.mjs";
import durable from "./durable.mjs";
import frame from "./frame.mjs";
import libraries from "./libraries.mjs";
import { usePage } from "./steps.mjs";
import tasks from "./tasks.mjs";

const scenarios = { ...durable, ...frame, ...libraries, ...tasks };

await withBrowser(async (browser) => {
  for await (const line of createInterface({ input: process.stdin })) {
    const [name, argument] = JSON.parse(line);
    await inNewPage(browser, (opened) => {
      usePage(opened);
      return scenarios[name](argument);
    });
    console.log("(passed)");
  }
});
