// ESLint の設定。JavaScript も CSS も、ESLint の推奨する規則を土台にする。
import { createRequire } from "node:module";

// ツールは tests/lint/web が target の下に入れる。
// ここに node_modules があると、Rust のテストがたどってしまう。
const tool = createRequire(new URL("../../target/lint/package.json", import.meta.url));
const { defineConfig } = tool("eslint/config");
const css = tool("@eslint/css").default;
const js = tool("@eslint/js");
const globals = tool("globals");

export default defineConfig(
  {
    files: ["**/*.{js,mjs,cjs}"],
    extends: [js.configs.recommended],
    // 1 つの文では、1 つのことだけをする。
    rules: {
      curly: ["error", "multi-line"],
      "no-multi-assign": "error",
      "no-nested-ternary": "error",
      "no-return-assign": ["error", "always"],
      "one-var": ["error", "never"],
    },
  },
  // ブラウザのテストは、ページの中で動かす関数を含む。
  { files: ["**/*.js", "tests/browser/**"], languageOptions: { globals: globals.browser } },
  { files: ["**/*.{mjs,cjs}"], languageOptions: { globals: globals.node } },
  // ファイルとして開いたページはモジュールを読めないので、テーマはふつうのスクリプトで書く。
  { files: ["**/*.js"], languageOptions: { sourceType: "script" } },
  {
    files: ["**/*.css"],
    language: "css/css",
    extends: [css.configs.recommended],
    rules: {
      // 変数は、ほかのファイルやスクリプトも定める。
      "css/no-invalid-properties": ["error", { allowUnknownVariables: true }],
      // 和文の組版と改ページには、新しいプロパティを使う。それを読めないブラウザでも、本は読める。
      "css/use-baseline": "off",
    },
  },
  // PDF の書体は、どのマシンでも同じになるように、名前を挙げたものに限る。
  { files: ["**/publish.css"], rules: { "css/font-family-fallbacks": "off" } },
);
