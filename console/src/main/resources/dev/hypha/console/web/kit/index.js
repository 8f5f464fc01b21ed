// What screens import as "hypha". All screens share this one copy of Preact, because two copies break hooks.
export { useEffect, useErrorBoundary, useRef, useState } from "../vendor/hooks.js";
export { useApi, post } from "./api.js";
export * from "./format.js";
export * from "./html.js";
export * from "./controls.js";
export * from "./parts.js";
export * from "./plot.js";
export * from "./flow.js";
export * from "./jobs.js";
