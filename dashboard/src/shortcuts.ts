/** Returns whether a key press is meant for the page, and not for a field, an open dialog or the browser. */
export function isShortcut(event: KeyboardEvent): boolean {
  const isTyping = (event.target as Element).matches("input:not([type=checkbox]), select, textarea");
  return !isTyping && !document.querySelector("dialog[open]") && !event.ctrlKey && !event.metaKey && !event.altKey;
}
