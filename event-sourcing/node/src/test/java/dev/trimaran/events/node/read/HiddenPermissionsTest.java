package dev.trimaran.events.node.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.node.access.AccessRules;
import dev.trimaran.events.node.access.Identity;
import dev.trimaran.events.node.write.Truncation;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests permissions after an ACL has been scavenged or its stream has been deleted. */
class HiddenPermissionsTest {

  private static final Identity ADA = new Identity("ada", Set.of("ada", Identity.ALL));

  private final ReaderFixture fixture = new ReaderFixture(1, 1000, 0, String::hashCode);

  @Test
  void anUnreadableAclAdmitsOnlyAdministrators() throws IOException {
    fixture.append("plans", fixture.event("Planned", 1));
    fixture.metadata("plans", "{\"$acl\":{\"$r\":\"bob\"}}");
    fixture.publish();
    assertThat(new AccessRules(fixture.reader).mayRead(ADA, "plans")).isFalse();
    assertThat(new AccessRules(fixture.reader).mayRead(ADA, "others")).isTrue();

    fixture.scavenge(1);

    assertThat(new AccessRules(fixture.reader).mayRead(ADA, "plans")).isFalse();
    assertThat(new AccessRules(fixture.reader).mayRead(Identity.ANY_ADMIN, "plans")).isTrue();
  }

  @Test
  void aTombstonedStreamKeepsItsAcl() throws IOException {
    var rules = new AccessRules(fixture.reader);
    fixture.append("plans", fixture.event("Planned", 1));
    fixture.append("news", fixture.event("Told", 1));
    fixture.metadata("plans", "{\"$acl\":{\"$r\":\"bob\"}}");
    fixture.publish();
    for (String stream : List.of("plans", "news")) {
      fixture.apply(
          new EventCommand.Tombstone(
              1, stream, ExpectedRevision.ANY, new EventId(9, stream.hashCode())));
    }
    fixture.publish();
    for (int again = 0; again < 2; again++) {
      assertThat(rules.mayRead(ADA, "plans")).isFalse();
      assertThat(rules.mayRead(new Identity("bob", Set.of("bob")), "plans")).isTrue();
      assertThat(rules.mayRead(ADA, "news")).isTrue();
    }

    fixture.scavenge(2);

    assertThat(new AccessRules(fixture.reader).mayRead(ADA, "plans")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'KEY':{'$r':'bob'}",
        "{'KEY':{'$r':7}}",
        "{'KEY':{'$r':['bob',{}]}}",
        "{'KEY':{'$read':'bob'}}",
        "{'KEY':['bob']}",
        "{'KEY':'$systemStreamAcl'}",
        "[]"
      })
  void aMalformedAclInTheLogAdmitsOnlyAdministrators(String template) throws IOException {
    var rules = new AccessRules(fixture.reader);
    String json = template.replace('\'', '"');
    fixture.metadata("plans", json.replace("KEY", "$acl"));
    fixture.publish();
    assertThat(rules.mayRead(ADA, "plans")).isFalse();
    assertThat(rules.mayWrite(ADA, "$$plans")).isFalse();

    var truncation = new Truncation(fixture.reader, new SeededRandomness(1));
    fixture.apply(new EventCommand.Append(1, List.of(truncation.before("plans", 1)), null));
    fixture.publish();
    assertThat(rules.mayRead(ADA, "plans")).as("after a truncation").isFalse();

    assertThat(rules.mayRead(ADA, "news")).isTrue();
    byte[] settings = json.replace("KEY", "$userStreamAcl").getBytes(UTF_8);
    fixture.append(
        "$settings",
        new ProposedEvent(
            new EventId(9, 1), "t", ContentType.JSON, settings, new byte[0], List.of()));
    fixture.publish();
    assertThat(rules.mayRead(ADA, "news")).isFalse();
  }

  @Test
  void metadataWithoutACustomAclKeepsTheDefaultAcl() throws IOException {
    for (String json : List.of("", "{'$acl':null}", "{'$acl':'$userStreamAcl'}", "{'$tb':'x'}")) {
      fixture.metadata("news", json.replace('\'', '"'));
      fixture.publish();
      assertThat(new AccessRules(fixture.reader).mayRead(ADA, "news")).as(json).isTrue();
    }
  }
}
