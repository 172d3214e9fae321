import js from "@eslint/js";
import svelte from "eslint-plugin-svelte";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";
import noCycles from "./no-cycles.js";

/** The files that predate the linter. Remove a file once it passes; never add one. */
const EXEMPT = [
  "src/App.svelte",
  "src/api/connection.ts",
  "src/main.ts",
  "src/page.svelte.ts",
  "svelte.config.js",
  "test/browser.js",
  "test/harness.js",
  "test/large.js",
  "vite.config.js",
];

const forbidImports = (directory, regex, message) => ({
  files: [`src/${directory}/**`],
  rules: { "no-restricted-imports": ["error", { patterns: [{ regex, message }] }] },
});

export default defineConfig(
  globalIgnores(["page/", ...EXEMPT]),
  js.configs.recommended,
  typescript.configs.recommended,
  svelte.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  { files: ["*.js", "test/**"], languageOptions: { globals: globals.node } },
  { files: ["**/*.svelte", "**/*.svelte.ts"], languageOptions: { parserOptions: { parser: typescript.parser } } },
  { files: ["src/**"], plugins: { local: { rules: { "no-cycles": noCycles } } }, rules: { "local/no-cycles": "error" } },
  forbidImports("trace", "^[.][.]/(?!scenes/)", "trace/ may import only scenes/."),
  forbidImports("api", "^[.][.]/(?!trace/)", "api/ may import only trace/."),
);
