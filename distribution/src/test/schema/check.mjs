// Checks a file of rendered manifests: node check.mjs FILE. Prints each problem, and exits with 1 if there is one.
import { readFileSync } from "node:fs";
import { parseAllDocuments } from "yaml";

function refusal(Model, manifest) {
  try {
    new Model(manifest).validate();
    return null;
  } catch (error) {
    return error.message;
  }
}

// The schemas ignore fields that they do not know. So a field is unknown if it may have a value of no JSON type.
function* unknownFields(Model, manifest, part, path) {
  for (const [key, value] of Object.entries(part)) {
    if (part === manifest && (key === "apiVersion" || key === "kind")) continue;
    part[key] = Symbol();
    const known = refusal(Model, manifest) !== null;
    part[key] = value;
    if (!known) {
      yield `${path}/${key} is an unknown field`;
    } else if (typeof value === "object" && value !== null) {
      yield* unknownFields(Model, manifest, value, `${path}/${key}`);
    }
  }
}

for (const document of parseAllDocuments(readFileSync(process.argv[2], "utf8"))) {
  const manifest = document.toJS();
  const { apiVersion, kind, metadata } = manifest;
  const models = apiVersion.startsWith("cert-manager.io/") ? "@kubernetes-models/cert-manager" : "kubernetes-models";
  const Model = (await import(`${models}/${apiVersion}/${kind}`))[kind];
  const refused = refusal(Model, manifest);
  for (const problem of refused ? [refused] : unknownFields(Model, manifest, manifest, "")) {
    console.log(`${kind} ${metadata.name}: ${problem}`);
    process.exitCode = 1;
  }
}
