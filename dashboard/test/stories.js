// Runs each story against a scripted cluster of its own.
import { withData } from "./data.js";
import { open } from "./harness.js";
import { healthyCluster, serve } from "./scripted.js";

/** A story receives the cluster, a function that opens a page, and the list of the writes that the nodes receive. */
export function scriptedStories(stories) {
  return Object.entries(stories).map(([name, story]) => [
    name,
    async () => {
      const cluster = healthyCluster();
      const [writes, url, pages] = [withData(cluster), await serve(cluster), []];
      const visit = async (hash) => {
        pages.push(Object.assign(await open(`${url}#/${hash}`), { expectsFailures: true }));
        return pages.at(-1);
      };
      await story(cluster, visit, writes);
      await Promise.all(pages.map((page) => page.close()));
    },
  ]);
}
