// What screens import as "hypha". All screens share this one copy of Preact, because two copies break hooks.
export { useEffect, useErrorBoundary, useRef, useState } from "../vendor/hooks.js";
export { useApi, useFinalData, post } from "./api.js";
export { order } from "./orders.js";
export { Time, timeText } from "./time.js";
export * from "./format.js";
export * from "./html.js";
export * from "./controls.js";
export { Badge, Empty, Facts, Loaded, Notice } from "./parts.js";
export * from "./table.js";
export * from "./lists.js";
export * from "./plot.js";
export * from "./flow.js";
export * from "./jobs.js";
