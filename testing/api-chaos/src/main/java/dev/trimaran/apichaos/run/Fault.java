package dev.trimaran.apichaos.run;

/** The faults of a run. */
enum Fault {
  KILL("kill"),
  PAUSE("pause"),
  CUT("partition"),
  REPLIES("lost replies"),
  WIPE("empty disk");

  private final String title;

  Fault(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
