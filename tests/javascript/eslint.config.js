// ESLint's recommended rules for all JavaScript, except the files that are older than this check.
import js from "@eslint/js";
import globals from "globals";

export default [
  {
    ignores: [
      "target/",
      "dist/",
      "crates/site/assets/{embed,plan,plan-worker}.js",
      "public/{start,theme}.js",
      "tests/embedding/docusaurus/docusaurus.config.js",
    ],
  },
  js.configs.recommended,
  { ignores: ["**/*-worker.js"], languageOptions: { globals: globals.browser } },
  { files: ["**/*-worker.js"], languageOptions: { globals: globals.worker } },
];
