// The text of the help panel. Each view has a topic whose id is the name of the view.

export interface Topic {
  id: string;
  title: string;
  paragraphs: string[];
  /** Titles of manual pages, and their paths below docs/. */
  manual: Record<string, string>;
}

export const TOPICS: Topic[] = [
  {
    id: "cluster",
    title: "Cluster",
    paragraphs: [
      "Each node runs up to three systems: a key-value store, a cache and an event store. The two stores replicate " +
        "their data with Raft, so they serve clients as long as a majority of the nodes can reach each other.",
      "Green means healthy, committed or acknowledged. Amber means in progress or doubtful. Red means failed, or an " +
        "injected fault. Blue marks what you can click or have selected. Any other color identifies a node.",
    ],
    manual: { "The dashboard": "dashboard.md" },
  },

  {
    id: "raft",
    title: "Raft",
    paragraphs: [
      "The nodes of a Raft group elect a leader for a numbered term. The leader appends each write to its log and " +
        "sends it to the followers. The write is committed when a majority has stored it.",
    ],
    manual: { "The course": "learn/README.md" },
  },

  {
    id: "cache",
    title: "Cache",
    paragraphs: [
      "The cache divides its keys among virtual nodes, which are its shards. Each virtual node has a primary, which " +
        "serves its keys, and replicas on other nodes. If the primary fails, an in-sync replica replaces it.",
    ],
    manual: { "The dashboard": "dashboard.md" },
  },

  {
    id: "events",
    title: "Events",
    paragraphs: [
      "The event store appends events to named streams. A persistent subscription delivers events to a group of " +
        "consumers, and a projection builds a read model from them. Their lag is the number of events still to process.",
    ],
    manual: { "The dashboard": "dashboard.md" },
  },

  {
    id: "data",
    title: "Data",
    paragraphs: ["Browse the keys of the key-value store, the entries of the cache and the streams of the event store."],
    manual: { "The dashboard": "dashboard.md" },
  },
];

export const SHORTCUTS: [keys: string[], effect: string][] = [
  [["1", "2", "3", "4", "5"], "Switch to a view"],
  [["←", "→"], "Step back or forward in time"],
  [["[", "]"], "Go to the previous or next election"],
  [["l"], "Return to the present"],
  [["k", "p", "c"], "Kill, pause or isolate the leader, if faults are enabled"],
  [["h"], "Heal all faults"],
  [["?"], "Open this help"],
];
