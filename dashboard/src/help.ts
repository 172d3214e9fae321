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
      "Serving means that a system accepts requests and has all its replicas. Degraded means that it still serves, " +
        "but a replica is missing or more than 5% of its requests fail. Unknown means that the page's data is old, " +
        "or that the node which serves this page cannot reach enough of the others to tell.",
      "A node is dead if its dashboard port rejects connections, and starting while it loads its data. A node that is " +
        "silent or unreachable may still be running. The page is not live if its data is more than three seconds old.",
      "In the demo, the clients record the payments, quotes and orders that were acknowledged. They read all those writes " +
        "back every minute and after each crash, and count a missing write as lost. A write that failed or timed out " +
        "was never promised, so it is not checked.",
      "Green means healthy, committed or acknowledged. Amber means in progress or doubtful. Red means failed, or an " +
        "injected fault. Blue marks what you can click or have selected. Any other color identifies a node.",
    ],
    manual: { Health: "dashboard.md#health", Troubleshooting: "operations/troubleshooting.md" },
  },

  {
    id: "load",
    title: "Charts",
    paragraphs: [
      "Each node counts the client requests that it completes, and keeps the counts for ten minutes. The charts add " +
        "up all nodes. The numbers cover the last five seconds; point at a chart to read the values at another time.",
      "A red band is an injected fault, or a period in which a node did not respond. A diamond is an election: " +
        "select it to open that moment in the Raft view.",
      "The nodes cannot count a request that never reached them, so a crashed node causes a drop in throughput " +
        "rather than errors. The cache's latency is the time to execute a command, without replication.",
      "Half of the requests took at most the p50 latency, and 99% at most the p99 latency. A triangle marks a value " +
        "above the scale. The dashboard's own reads are counted too, so an idle cluster shows a few requests.",
    ],
    manual: { Charts: "dashboard.md#throughput-errors-and-latency", Monitoring: "operations/monitoring.md" },
  },

  {
    id: "faults",
    title: "Faults",
    paragraphs: [
      "Kill stops a node as a crash would, and restarts it when the countdown ends. Pause freezes a node: its " +
        "connections stay open, so the other nodes and the clients notice only when their timeouts expire.",
      "Partitioning a link drops the messages between two nodes. Isolate does that for all links of a node. Clients " +
        "and this page can still reach every node.",
      "Try this: kill the node that leads, and watch the other two elect a successor. Then pause a second node. One " +
        "node of three is not a majority, so the stores stop serving until you heal a fault.",
    ],
    manual: { "Injecting faults": "dashboard.md#injecting-faults", "The fault command": "faults.md" },
  },

  {
    id: "raft",
    title: "Raft",
    paragraphs: [
      "The nodes of a Raft group elect a leader for a numbered term. The leader appends each write to its log and " +
        "sends it to the followers. The write is committed when a majority has stored it.",
      "Each follower has an election timer, which every message from the leader restarts. If the timer runs out, the " +
        "follower first asks whether a majority would vote for it (a pre-vote), and then starts a new term as a " +
        "candidate. The ring around a node shows its timer, but only if the node has recorded it.",
      "A node's last moments before a crash are not recorded. Its log is therefore drawn in gray as last known, and " +
        "what follows is marked as unknown. A running node can also have entries that its latest sample does not show.",
      "The guided scenes explain three failures step by step, and change nothing in your cluster. A replay explains a " +
        "real failover in the same way. Save writes the trace and this viewer into one HTML file that works offline.",
    ],
    manual: { "Replays": "dashboard.md#replays", "The course": "learn/README.md" },
  },

  {
    id: "cache",
    title: "Cache",
    paragraphs: [
      "The cache divides its keys among shards. Each shard has a primary, which " +
        "serves its keys, and replicas on other nodes. If the primary fails, an in-sync replica replaces it.",
      "The nodes probe each other by gossip. A node that does not respond is first suspect, and then dead. The plan " +
        "says where each shard belongs. A shard that is elsewhere moves there, or waits if a planned node is down.",
      "Type a key to see its place on the ring. If a key contains a hash tag, as in {user:1}:name, only the tag is hashed.",
    ],
    manual: { "The dashboard": "dashboard.md" },
  },

  {
    id: "events",
    title: "Events",
    paragraphs: [
      "The event store appends events to named streams. A persistent subscription delivers events to a group of " +
        "consumers, and a projection builds a read model from them. Their lag is the number of events still to process.",
      "An application computes a stream's state by applying its events in order. A snapshot stores the state after one " +
        "event, so that only the later events must be applied. The toolkit keeps the latest snapshot of each stream.",
    ],
    manual: { "The dashboard": "dashboard.md" },
  },

  {
    id: "data",
    title: "Data",
    paragraphs: [
      "Browse the keys of the key-value store, the entries of the cache and the streams of the event store. Select " +
        "an item to see its value, and to change or delete it. The URL records the search and the open item.",
      "In a key or a search, \\xNN stands for the byte with that hexadecimal value, so binary keys can be typed.",
      "Cache keys are in no particular order, and the empty key is written as \\x. Their list is loaded only once, because " +
        "the dashboard's reads count in the cache's statistics. The reads do not protect a key from eviction.",
      "A revision numbers each write to the key-value store, and a key's history lists its values by revision. A lease " +
        "deletes its keys unless a client renews it. A TTL (time to live) is the time until a key expires.",
      "In the event store, a position numbers the events of the whole store, and a revision numbers the events of one " +
        "stream. The stream $ce-order contains the events of all streams whose names start with order-.",
      "An event's $causationId metadata identifies the event that caused it. The dashboard looks for that cause among " +
        "the preceding 20,000 events. Times are in the browser's time zone.",
    ],
    manual: { "The dashboard": "dashboard.md" },
  },
];

export const SHORTCUTS: [keys: string[], effect: string][] = [
  [["1", "2", "3", "4", "5"], "Switch to a view"],
  [["←", "→"], "Step back or forward in time, or through the stream in the Events view"],
  [["[", "]"], "Go to the previous or next election"],
  [["space", "esc"], "Play or pause a replay, or close it"],
  [["l"], "Return to the present"],
  [["k", "p", "c"], "Kill, pause or isolate the leader (Cluster and Raft views, if faults are enabled)"],
  [["h"], "Heal all faults (Cluster and Raft views)"],
  [["?"], "Open this help"],
];
