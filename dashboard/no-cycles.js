// An ESLint rule that rejects import cycles between source files, including imports of types.
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";

function locate(importer, specifier) {
  const path = resolve(dirname(importer), specifier);
  return specifier.startsWith(".") ? [`${path}.ts`, path].find(existsSync) : undefined;
}

/** Returns a chain of imports that leads from the file to the goal, or undefined if there is none. */
function chain(file, goal, visited = new Set()) {
  if (file === goal) return [file];
  if (!file || visited.has(file)) return undefined;
  visited.add(file);
  for (const [, specifier] of readFileSync(file, "utf8").matchAll(/(?:from|import) "([^"]+)";/g)) {
    const rest = chain(locate(file, specifier), goal, visited);
    if (rest) return [file, ...rest];
  }
}

export default {
  create: (context) => ({
    ImportDeclaration(node) {
      const cycle = chain(locate(context.filename, node.source.value), context.filename);
      if (!cycle) return;
      const names = [context.filename, ...cycle].map((file) => basename(file)).join(" -> ");
      context.report({ node, message: `Import cycle: ${names}. Move the shared code into its own file.` });
    },
  }),
};
