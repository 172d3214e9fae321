// Keeps the scroll position of each entry in the browser's history. The browser cannot restore it on its own,
// because the content of a view arrives later.

/** The position that waits for the page to become long enough. */
let wanted: number | undefined;

function restore() {
  if (wanted === undefined) return;
  scrollTo(0, wanted);
  if (Math.abs(scrollY - wanted) < 1) wanted = undefined;
}

function remember() {
  if (wanted === undefined) history.replaceState({ scrollY }, "");
}

function enter() {
  wanted = history.state?.scrollY;
  if (wanted === undefined) remember();
  else requestAnimationFrame(restore);
}

export function keepScrollPositions() {
  history.scrollRestoration = "manual";
  addEventListener("popstate", enter);
  addEventListener("scrollend", remember);
  for (const input of ["wheel", "pointerdown", "keydown"]) addEventListener(input, () => (wanted = undefined), { passive: true });
  new ResizeObserver(restore).observe(document.body);
  enter();
}
