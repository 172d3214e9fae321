package dev.trimaran.cache.core.commands.geo;

import static dev.trimaran.cache.core.commands.spec.Flag.DENYOOM;
import static dev.trimaran.cache.core.commands.spec.Flag.MOVABLEKEYS;
import static dev.trimaran.cache.core.commands.spec.Flag.READONLY;
import static dev.trimaran.cache.core.commands.spec.Flag.WRITE;

import dev.trimaran.cache.core.commands.geo.SearchRequest.Form;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.Group;
import dev.trimaran.cache.core.commands.spec.KeySpec;
import dev.trimaran.cache.core.commands.spec.KeyUse;
import dev.trimaran.cache.core.store.packed.ValueLimits;

/** Registers the geo commands. */
public final class GeoCommands {

  private static final String AREA =
      "[FROMMEMBER member|FROMLONLAT longitude latitude] [BYRADIUS radius unit|BYBOX width height unit]";
  private static final String SELECTION = " [ASC|DESC] [COUNT count [ANY]]";
  private static final String DETAILS = " [WITHCOORD] [WITHDIST] [WITHHASH]";

  private GeoCommands() {}

  public static void register(CommandTable table, ValueLimits limits) {
    members(table, new GeoMembers(limits));
    GeoSearch search = new GeoSearch(limits);
    table.add(
        spec("geosearch", -7, "6.2.0", READONLY)
            .docs("Returns the members in a circle or a box.", "key " + AREA + SELECTION + DETAILS)
            .build(search.handler(Form.SEARCH, false)));
    table.add(
        spec("geosearchstore", -8, "6.2.0", WRITE, DENYOOM)
            .keys(KeySpec.at(1, KeyUse.OVERWRITE), KeySpec.at(2, KeyUse.READ))
            .docs(
                "Stores the members in a circle or a box.",
                "destination source " + AREA + SELECTION + " [STOREDIST]")
            .build(search.handler(Form.SEARCH_AND_STORE, false)));
    radius(table, search, Form.RADIUS);
    radius(table, search, Form.RADIUS_BY_MEMBER);
  }

  private static CommandSpec.Builder spec(String name, int arity, String since, Flag... flags) {
    return CommandSpec.named(name).arity(arity).flags(flags).key().group(Group.GEO, since);
  }

  private static void members(CommandTable table, GeoMembers members) {
    table.add(
        spec("geoadd", -5, "3.2.0", WRITE, DENYOOM)
            .key(KeyUse.UPDATE)
            .docs(
                "Adds members, or changes their positions.",
                "key [NX|XX] [CH] longitude latitude member [longitude latitude member ...]")
            .build(members::add));
    table.add(
        spec("geopos", -2, "3.2.0", READONLY)
            .docs("Returns the longitude and latitude of members.", "key [member [member ...]]")
            .build(members::positions));
    table.add(
        spec("geohash", -2, "3.2.0", READONLY)
            .docs("Returns the positions of members as geohashes.", "key [member [member ...]]")
            .build(members::geohashes));
    table.add(
        spec("geodist", -4, "3.2.0", READONLY)
            .docs("Returns the distance between two members.", "key member1 member2 [M|KM|FT|MI]")
            .build(members::distance));
  }

  /** Registers a radius search and its read-only variant. */
  private static void radius(CommandTable table, GeoSearch search, Form form) {
    boolean byMember = form == Form.RADIUS_BY_MEMBER;
    String name = byMember ? "georadiusbymember" : "georadius";
    int firstOption = byMember ? 5 : 6;
    String circle = " the members within a distance of a " + (byMember ? "member." : "position.");
    String syntax =
        "key "
            + (byMember ? "member" : "longitude latitude")
            + " radius unit"
            + DETAILS
            + SELECTION;
    table.add(
        spec(name, -firstOption, "3.2.0", WRITE, DENYOOM, MOVABLEKEYS)
            .keys(
                KeySpec.at(1, KeyUse.READ),
                KeySpec.option("STORE", firstOption, KeyUse.OVERWRITE),
                KeySpec.option("STOREDIST", firstOption, KeyUse.OVERWRITE))
            .docs("Returns or stores" + circle, syntax + " [STORE key|STOREDIST key]")
            .build(search.handler(form, true)));
    table.add(
        spec(name + "_ro", -firstOption, "3.2.10", READONLY)
            .docs("Returns" + circle, syntax)
            .build(search.handler(form, false)));
  }
}
