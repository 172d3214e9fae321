import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";

// The page is committed, so its files keep their names.
export default defineConfig({
  base: "./",
  plugins: [svelte()],
  build: {
    outDir: "page",
    modulePreload: false,
    rolldownOptions: { output: { entryFileNames: "page.js", assetFileNames: "page[extname]" } },
  },
});
