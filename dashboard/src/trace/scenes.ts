// The guided scenes. GuidedScenesTest in raft/node generates their traces from the production Raft code.
import leaderCrash from "../scenes/leader-crash.ndjson?raw";
import minority from "../scenes/minority.ndjson?raw";
import overwrite from "../scenes/overwrite.ndjson?raw";
import { Recording } from "./recording";
import { wholeReplay, type Replay } from "./replay";

export const SCENES = [
  { id: "leader-crash", title: "The leader crashes", trace: leaderCrash },
  { id: "minority", title: "A minority is partitioned", trace: minority },
  { id: "overwrite", title: "Uncommitted entries are overwritten", trace: overwrite },
];

export function sceneReplay(id: string): Replay | undefined {
  const scene = SCENES.find((each) => each.id === id);
  if (!scene) return undefined;
  const recording = new Recording();
  for (const line of scene.trace.trim().split("\n")) recording.add(JSON.parse(line));
  recording.settle();
  return wholeReplay([...recording.groups.values()][0]);
}
