package dev.trimaran.cache.core.commands.acl;

import java.util.Set;

/**
 * The commands and categories of Redis, Valkey and their modules that the cache does not have. An
 * ACL rule for one of them permits and denies nothing. Any other unknown name is an error, because
 * a misspelled denial would leave its command allowed.
 */
final class UnsupportedCommands {
  private static final Set<String> NAMES =
      Set.of(
          ("failover migrate pfselftest psync restore-asking module commandlog "
                  + "clusterscan trimslots sflush xcfgset xidmprecord xnack vadd "
                  + "vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrange vrem "
                  + "vsetattr vsim arcount ardel ardelrange arget argetrange argrep arinfo "
                  + "arinsert arlastitems arlen armget armset arnext arop arring arscan arseek "
                  + "arset stralgo host: post client|capa client|import-source script|show "
                  + "cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations "
                  + "cluster|count-failure-reports cluster|delslots cluster|delslotsrange "
                  + "cluster|failover cluster|flushslot cluster|flushslots cluster|forget "
                  + "cluster|getslotmigrations cluster|links cluster|migrateslots "
                  + "cluster|migration cluster|replicate cluster|saveconfig "
                  + "cluster|set-config-epoch cluster|setslot cluster|slaves cluster|slot-stats "
                  + "cluster|syncslots backup bitconvert bitrangeintarray bitroarop bless "
                  + "blmovem lmovem bzmove zmove zmovemember himport gcra gcrasetvalue saddex "
                  + "sexpire sexpireat sexpiretime spersist spexpire spexpireat spexpiretime "
                  + "spttl sttl sdiffcard sunioncard phcard phdel phdelprefix phexists phget "
                  + "phgetall phlongest phmget phmset phprefixes phscan phset acl|delrole "
                  + "acl|digest acl|getrole acl|roles acl|setrole config|info hotkeys|help "
                  + "hotkeys|reset hotkeys|start hotkeys|stop @array @bloom @cms @cuckoo @json "
                  + "@pathhash @ratelimit @search @tdigest @timeseries @topk")
              .split(" "));

  private UnsupportedCommands() {}

  /**
   * Returns whether a lower-case name is listed, or has a module's form, such as {@code json.set}.
   */
  static boolean contains(String name) {
    return NAMES.contains(name)
        || NAMES.contains(name.split("\\|", -1)[0])
        || name.matches("(bf|cf|cms|_?ft|graph|json|search|tdigest|timeseries|topk|ts)\\..+");
  }
}
