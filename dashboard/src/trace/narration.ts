// Turns the lines of a Raft trace into the steps of a replay, each with one sentence.
//
// A sentence gives a reason only if the trace shows that reason, because the node may run a learner's implementation
// with a bug, and because a busy node skips some routine lines.
import { conflict, isMessage, isSimulated, termAt } from "./lines";
import type { Client, Health, Line, Message, State } from "./lines";
import { describeNetwork } from "./network";
import { tally } from "./progress";
import { about, entries, list } from "./words";

/** How many lines are searched for the reply to a request. */
const MAX_LOOKAHEAD = 2_000;

const ASKS = "asks the other nodes for their votes";

export interface Step {
  /** The last line of the trace that the step includes. */
  index: number;
  text: string;
  /** The nodes that act in this step. */
  nodes: string[];
  /** The indexes of the lines that send the messages which the sentence mentions. */
  announced?: number[];
  /** The number of the line in the output of a hunt or of the grader. */
  number?: number;
}

/** A request that a node has received, and the node's state before that. */
interface Pending {
  request: Message;
  before: State;
}

/** Narrates the lines after the index `start`. The earlier lines only provide the initial states. */
export function narrate(lines: Line[], start: number): Step[] {
  const narrator = new Narrator(lines);
  lines.forEach((line, index) => {
    narrator.read(line, index);
    if (index === start) narrator.forget();
  });
  return narrator.steps;
}

class Narrator {
  steps: Step[] = [];
  private index = 0;
  /** The template of the last step. Nodes that do the same thing one after the other share a step. */
  private template = "";
  private size: number;
  private states = new Map<string, State>();
  private healths = new Map<string, Health>();
  /** For each node, its role before the current one, and the last message that it received. */
  private formerRoles = new Map<string, string>();
  private causes = new Map<string, Message>();
  /** For each candidate, the kind and term of its current round, and the nodes that it has asked. */
  private rounds = new Map<string, { name: string; asked: Set<string> }>();
  private pending = new Map<string, Pending>();
  /** The events that are narrated only once in each term. */
  private seen = new Set<string>();
  /** The sentences since the last recovery or new term. An outage repeats one round many times, which is narrated once. */
  private said = new Set<string>();

  constructor(private lines: Line[]) {
    this.size = new Set(lines.map((line) => line.node)).size;
  }

  forget() {
    [this.steps, this.template] = [[], ""];
    this.said.clear();
  }

  read(line: Line, index: number) {
    this.index = index;
    const state = this.states.get(line.node);
    if (line.kind === "health") {
      this.health(line);
    } else if (line.kind === "note") {
      if (line.type === "caption") this.caption(line.text);
    } else if (line.kind === "state") {
      this.states.set(line.node, line);
      if (state && state.role !== line.role) this.formerRoles.set(line.node, state.role);
      if (state && line.term > state.term) this.said.clear();
      if (state && !line.started) this.change(state, line);
    } else if (line.kind === "timer") {
      if (line.type !== "shortened") return;
      const shortens = "{shortens its election timer|shorten their election timers}";
      this.say(line.node, `{has lost its|have lost their} connection to the leader, which has probably crashed, and ${shortens}.`);
    } else if (state) {
      if (line.kind === "client") this.client(line, state);
      else if (line.kind === "send") this.sent(line, state);
      else this.received(line, state);
    }
  }

  /** Adds a step in which the node is the subject of the template. */
  private say(node: string, template: string, announced: number[] = []) {
    if (this.isRepeated(`${node} ${template}`)) return;
    const last = this.steps.at(-1);
    const joined = last && template === this.template && template.includes("|") && !last.nodes.includes(node) ? this.steps.pop() : undefined;
    const nodes = [...(joined?.nodes ?? []), node];
    this.push(nodes, about(nodes, template), [...(joined?.announced ?? []), ...announced]);
    this.template = template;
  }

  private add(nodes: string[], text: string, announced: number[] = []) {
    if (!this.isRepeated(text)) this.push(nodes, text, announced);
  }

  private isRepeated(sentence: string): boolean {
    const isNew = isSimulated(this.lines[this.index].t) || !this.said.has(sentence);
    this.said.add(sentence);
    return !isNew;
  }

  /** Adds a step, which also includes the messages that the node sends as a result of the current line. */
  private push(nodes: string[], text: string, announced: number[]) {
    const { node, t, kind } = this.lines[this.index];
    const isResult = (line?: Line) =>
      line?.node === node && line.t - t < 1_000 && (["send", "timer"].includes(line.kind) || (kind === "client" && line.kind === "state"));
    let index = this.index;
    while (kind !== "health" && kind !== "note" && isResult(this.lines[index + 1])) index++;
    const isQuiet = (end: number) => this.lines.slice(index + 1, end).every((line) => !line.notable);
    for (const end of announced) if (end > index && isQuiet(end)) index = end;
    this.steps.push({ index: Math.max(index, this.steps.at(-1)?.index ?? 0), text, nodes, announced });
    this.template = "";
  }

  /** A caption replaces the steps for the faults that it describes. */
  private caption(text: string) {
    const isCovered = (line?: Line) => line?.kind === "health" && line.t === this.lines[this.index].t;
    while (isCovered(this.lines[this.steps.at(-1)?.index ?? -1])) this.steps.pop();
    this.add([], text);
  }

  private isFirst(event: string): boolean {
    return !this.seen.has(event) && Boolean(this.seen.add(event));
  }

  /** Returns the node's following lines, up to the next message or request that it receives. */
  private reaction(node: string): Line[] {
    const own = this.lines.slice(this.index + 1, this.index + 200).filter((line) => line.node === node);
    const end = own.findIndex((line) => line.kind === "receive" || (line.kind === "client" && /^(read|write)$/.test(line.type)));
    return end < 0 ? own : own.slice(0, end);
  }

  /** Returns the indexes of the messages of one type that the node sends from the current line on, before its next input. */
  private sends(node: string, type: string): number[] {
    const lines = [this.lines[this.index], ...this.reaction(node)];
    const messages = lines.filter(isMessage).filter((line) => line.kind === "send" && line.type === type);
    const firsts = messages.filter((message, i) => messages.findIndex(({ peer }) => peer === message.peer) === i);
    return firsts.map((line) => this.lines.indexOf(line, this.index));
  }

  private health(line: Health) {
    const { node, health, isLate } = line;
    const before = this.healths.get(node);
    const was = before?.health ?? "alive";
    this.healths.set(node, line);
    if (health === was && (health !== "alive" || isLate || line.links === (before?.links ?? ""))) return;
    if (health === "alive") this.said.clear();
    if (health === was) {
      const text = describeNetwork(this.healths, [...new Set([...this.states.keys(), ...this.healths.keys()])]);
      if (this.template === "links") this.steps.pop();
      if (this.steps.findLast(({ nodes }) => nodes.length === 0)?.text !== text) this.add([], text);
      this.template = this.steps.at(-1)?.text === text ? "links" : "";
    } else if (health === "alive") {
      this.say(node, was === "unknown" ? "{appears|appear} in the trace again." : "{is|are} running again.");
    } else if (was === "alive" || (health === "dead" && was === "unknown")) {
      this.add([node], this.absence(line, was === "alive" && this.isFollowed(node)));
    }
    if (health === "unknown") this.states.delete(node);
  }

  private isFollowed(node: string): boolean {
    const own = this.states.get(node);
    return own ? own.role === "leader" : [...this.states.values()].some(({ leader }) => leader === node);
  }

  private absence({ node, health, isLate }: Health, leads: boolean): string {
    if (isLate) return `${node} is found to be down.`;
    const what = { dead: "goes down", paused: "is paused", removed: "is removed" }[health];
    if (!what) return `The trace of ${leads ? "the leader " : ""}${node} has a gap from here on, so its state is unknown.`;
    return leads ? `The leader ${node} ${what}, so its heartbeats stop restarting the election timers of the followers.` : `${node} ${what}.`;
  }

  private client({ node, type, index }: Client, state: State) {
    const leads = state.role === "leader";
    if (type === "write") {
      const reaction = this.reaction(node);
      const after = reaction.find((line) => line.kind === "state");
      const sends = reaction.some((line) => line.kind === "send" && line.entries) ? " and sends it to the followers" : "";
      const appends = leads && after && after.last > state.last;
      const result = appends ? `, which appends it to its log as entry ${after.last}${sends}` : "";
      this.add([node], `A client sends a write to ${node}${result}.`);
    } else if (type === "read") {
      const asks = leads && this.reaction(node).some((line) => line.kind === "send");
      const result = asks ? ", which first sends heartbeats to confirm that a majority still follows it" : "";
      this.add([node], `A client sends a read to ${node}${result}.`);
    } else if (type === "read-served") {
      this.say(node, `serves the read with the data up to entry ${index}.`);
    } else if (type === "refused") {
      this.say(node, `rejects the client's request${leads ? "" : ", because it is not the leader"}.`);
    }
  }

  private change(before: State, state: State) {
    const { node, term } = state;
    const isRunning = (this.healths.get(node)?.health ?? "alive") === "alive";
    if (before.role === "candidate" && state.role === "leader") this.victory(before, state);
    if (before.role === "leader" && state.role !== "leader" && isRunning) this.stepDown(before, state);
    if (state.role === "candidate" && (before.role !== "candidate" || term > before.term)) this.candidacy(before, state);
    const from = conflict(before, state);
    if (from !== undefined) {
      const why = from > before.commit ? ", because the leader's log always wins over uncommitted entries" : "";
      this.say(node, `deletes its ${entries(from, before.last)} and stores the leader's entries instead${why}.`);
      this.pending.delete(`${node} ${state.leader} append`);
      this.seen.add(`${node} follows ${term}`);
    }
    if (before.role !== "leader" || state.role !== "leader") return;
    this.retreat(before, state);
    if (state.commit > before.commit) this.commit(before, state);
  }

  private victory(before: State, state: State) {
    const { granted, voters, needed } = tally(this.lines, this.index, state, this.size);
    const why = needed && granted.length >= needed ? `has ${granted.length} of ${voters} votes, which is a majority, so it ` : "";
    const announced = this.sends(state.node, "AppendRequest").filter((index) => (this.lines[index] as Message).entries);
    const first = state.last > before.last && announced.length ? ` and announces this by sending entry ${state.last} to the followers` : "";
    this.say(state.node, `${why}becomes the leader of term ${state.term}${first}.`, announced);
  }

  private stepDown(before: State, state: State) {
    const { node, term } = state;
    const cause = this.causes.get(node);
    if (term > before.term) {
      const source = cause?.term === term ? ` from ${cause.peer}` : "";
      this.say(node, `learns of term ${term}${source}, which is later than its own term, so it stops being the leader.`);
    } else if (state.voters && !state.voters.includes(node)) {
      this.say(node, "stops being the leader, because it is not a voter in the new configuration.");
    } else if (state.commit >= before.commit) {
      this.say(node, "has not heard from a majority for a whole election timeout, so it stops being the leader.");
    }
  }

  /** After a rejection, the leader goes back in its log until it finds an entry that the follower also has. */
  private retreat(before: State, state: State) {
    const cause = this.causes.get(state.node);
    if (cause?.type !== "AppendResponse" || cause.ok) return;
    const [was, next] = [before, state].map((each) => each.followers.find(({ node }) => node === cause.peer)?.next);
    if (was === undefined || next === undefined || next >= was) return;
    this.say(state.node, `lowers the next index of ${cause.peer} from ${was} to ${next} and tries again, to find the last entry on which their logs agree.`);
  }

  private commit(before: State, state: State) {
    const { node, commit, term } = state;
    const isFirst = termAt(state, before.commit) !== term && termAt(state, commit) === term;
    if (!isFirst && !isSimulated(state.t)) return;
    const holders = [node, ...state.followers.filter(({ match }) => match >= commit).map((each) => each.node)];
    const hasMajority = 2 * holders.length > (state.voters?.length || this.size);
    const result = isFirst ? "is ready to serve clients" : "can acknowledge the write";
    const why = hasMajority ? `Entry ${commit} is now stored on ${list(holders)}, which is a majority, so ` : "";
    this.add([node], why ? `${why}${node} commits it and ${result}.` : `${node} commits entry ${commit}.`);
  }

  private received(message: Message, state: State) {
    const { node, peer, type } = message;
    this.causes.set(node, message);
    if (type === "AppendRequest") this.pending.set(`${node} ${peer} append`, { request: message, before: state });
    if (type === "VoteRequest") {
      this.pending.set(`${node} ${peer} vote`, { request: message, before: state });
      if (!this.isAnswered(message)) this.ignored(message, state);
    }
    if (type === "VoteResponse" && message.ok && state.role === "candidate" && !message.pre) {
      const { granted, needed, voters } = tally(this.lines, this.index, state, this.size);
      if (!needed || granted.length >= needed || !granted.includes(peer)) return;
      this.say(node, `counts the vote of ${peer}, and keeps waiting, because ${granted.length} of ${voters} votes are not a majority.`);
    }
  }

  private isAnswered({ node, peer }: Message): boolean {
    const isReplyOrNextRequest = (line: Line) =>
      isMessage(line) &&
      line.node === node &&
      line.peer === peer &&
      line.type === (line.kind === "send" ? "VoteResponse" : "VoteRequest");
    return this.lines.slice(this.index + 1, this.index + MAX_LOOKAHEAD).find(isReplyOrNextRequest)?.kind === "send";
  }

  private ignored({ node, peer }: Message, state: State) {
    if (state.role === "leader") {
      this.say(node, `ignores the request of ${peer}, because it still considers itself the leader.`);
    } else if (state.leader && state.leader !== peer && !this.reaction(node).some((line) => line.kind === "state" && line.term > state.term)) {
      this.say(node, `{ignores|ignore} the request of ${peer}, because {it has|they have} heard from the leader ${state.leader} recently.`);
    }
  }

  private sent(message: Message, state: State) {
    const { node, peer, type } = message;
    if (type === "VoteRequest") this.campaign(message, state);
    if (type === "TimeoutNow") this.say(node, `hands its leadership over by asking ${peer} to start an election at once.`, [this.index]);
    if (type === "SnapshotChunk" && this.isFirst(`${peer} snapshot ${message.index}`)) {
      this.say(node, `sends ${peer} a snapshot, because it has already deleted the entries that ${peer} lacks.`, [this.index]);
    }
    const key = `${node} ${peer} ${{ VoteResponse: "vote", AppendResponse: "append" }[type]}`;
    const pending = this.pending.get(key);
    this.pending.delete(key);
    if (pending && type === "VoteResponse") this.vote(message, pending);
    if (pending && type === "AppendResponse") this.append(message, pending, state);
  }

  private campaign({ node, peer, pre, term }: Message, state: State) {
    const name = `${Boolean(pre)} ${term}`;
    const round = this.rounds.get(node);
    if (round?.name === name && !round.asked.has(peer)) return void round.asked.add(peer);
    this.rounds.set(node, { name, asked: new Set([peer]) });
    const requests = this.sends(node, "VoteRequest");
    if (pre && round?.name === name && state.role === "pre-candidate") {
      this.say(node, "{has|have} not found a majority before {its timer|their timers} ran out again, and {repeats|repeat} the pre-vote after each timeout.", requests);
    } else if (pre && this.formerRoles.get(node) === "candidate") {
      this.say(node, `has not won a majority in term ${state.term} when its election timer runs out again, so it starts over with a pre-vote.`, requests);
    } else if (pre) {
      this.add([node], `The election timer of ${node} runs out, so it asks the other nodes whether they would vote for it, which is called a pre-vote.`, requests);
    } else if (round?.name === name) {
      this.say(node, `repeats its request for votes in term ${term}.`, requests);
    } else if (this.isFirst(`${node} asks ${term}`)) {
      this.say(node, `has synced its vote for term ${term} to disk, and ${ASKS}.`, requests);
    }
  }

  /** A candidate syncs its vote before it sends its requests. If anything happens meanwhile, they get a step of their own. */
  private candidacy(before: State, { node, term }: State) {
    const requests = this.sends(node, "VoteRequest");
    const asks = requests.length > 0 && !this.lines.slice(this.index + 1, requests[0]).some((line) => line.notable);
    if (asks) this.seen.add(`${node} asks ${term}`);
    const starts = asks ? `starts term ${term}, votes for itself and ${ASKS}` : `starts term ${term} and votes for itself`;
    const cause = this.causes.get(node);
    let text = `The election timer of ${node} runs out, so it ${starts}.`;
    if (cause?.type === "TimeoutNow" && cause.peer !== node) text = `${node} ${starts}, as ${cause.peer} has requested.`;
    else if (before.role === "pre-candidate") text = `A majority would vote for ${node}, so it ${starts}.`;
    this.add([node], text, asks ? requests : []);
  }

  private vote({ node, peer, pre, ok }: Message, { request, before }: Pending) {
    const lastTerm = termAt(before, before.last) ?? 0;
    const { logTerm = 0, index = 0, term } = request;
    const isBehind = logTerm < lastTerm || (logTerm === lastTerm && index < before.last);
    const hasVoted = term === before.term && before.vote !== "" && before.vote !== peer;
    const upToDate = `the log of ${peer} is at least as up to date as {its|their} own`;
    if (ok) {
      const what = pre ? `{replies|reply} that {it|they} would vote for ${peer}` : `{votes|vote} for ${peer}`;
      const why = pre ? upToDate : `{it has|they have} not voted for anyone else in term ${term} and ${upToDate}`;
      return this.say(node, `${what}${isBehind || hasVoted ? "" : `, because ${why}`}.`, [this.index]);
    }
    let why = "";
    const isOutdated = term < before.term || (pre && term === before.term && !isBehind);
    if (isOutdated) why = `{it has|they have} already reached term ${before.term}`;
    else if (hasVoted && !pre) why = `it has already voted for ${before.vote === node ? "itself" : before.vote} in term ${term}`;
    else if (logTerm < lastTerm) why = `the log of ${peer} ends in term ${logTerm} and {its|their} own in term ${lastTerm}, so ${peer} may lack committed entries`;
    else if (isBehind) why = `the log of ${peer} is shorter than {its|their} own, so ${peer} may lack committed entries`;
    const verb = hasVoted && !pre ? "denies" : "{denies|deny}";
    this.say(node, `${verb} ${peer} the ${pre ? "pre-vote" : "vote"}${why && `, because ${why}`}.`, [this.index]);
  }

  private append({ node, peer, ok }: Message, { request, before }: Pending, state: State) {
    const { index = 0, logTerm, term } = request;
    if (!ok) {
      const own = termAt(before, index);
      let why = "";
      if (term < before.term) why = `${peer} is still in term ${term}, which has ended`;
      else if (index > before.last) why = `they follow entry ${index}, which {it does|they do} not have`;
      else if (own !== undefined && own !== logTerm) why = `they follow an entry ${index} of term ${logTerm}, but {its|their} own entry ${index} is of term ${own}`;
      if (this.isFirst(`${node} rejects ${term} ${index}`)) this.say(node, `{rejects|reject} the entries of ${peer}${why && `, because ${why}`}.`, [this.index]);
      return;
    }
    // The reply waits for an fsync, during which the node may have lost its leader again.
    if (state.role !== "follower") return;
    const stored = state.last > before.last ? entries(before.last + 1, state.last) : "";
    if (this.isFirst(`${node} follows ${term}`) && (before.leader !== peer || before.term !== term)) {
      const stores = stored && `, and {stores|store} ${stored}`;
      const why = term >= before.term ? `, because {it knows|they know} no later term than ${term}` : "";
      this.say(node, `{accepts|accept} ${peer} as the leader${why}${stores}.`);
    } else if (isSimulated(state.t) && stored) {
      this.say(node, `{stores|store} ${stored} and {confirms|confirm} this, because the preceding entry matches the leader's log.`);
    } else if (isSimulated(state.t) && state.commit > before.commit) {
      this.say(node, `{learns|learn} from the leader's next message that entry ${state.commit} is committed.`);
    }
  }
}
