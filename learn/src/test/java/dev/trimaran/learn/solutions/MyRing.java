package dev.trimaran.learn.solutions;

import dev.trimaran.learn.ring.Member;
import dev.trimaran.learn.ring.Positions;
import dev.trimaran.learn.ring.Ring;
import dev.trimaran.learn.ring.Transfer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A sorted set of virtual nodes. */
public final class MyRing implements Ring {

  private record Token(long position, String name, String zone) {}

  private final Positions positions;
  private final TreeSet<Token> tokens =
      new TreeSet<>(Comparator.comparingLong(Token::position).thenComparing(Token::name));
  private final Set<String> names = new HashSet<>();

  public MyRing(Positions positions) {
    this.positions = positions;
  }

  @Override
  public void add(Member member) {
    names.add(member.name());
    for (int i = 0; i < member.virtualNodes(); i++) {
      tokens.add(
          new Token(positions.ofVirtualNode(member.name(), i), member.name(), member.zone()));
    }
  }

  @Override
  public void remove(String name) {
    names.remove(name);
    tokens.removeIf(token -> token.name().equals(name));
  }

  private Token atOrAfter(String key) {
    Token found = tokens.ceiling(new Token(positions.ofKey(key), "", ""));
    return found == null ? tokens.first() : found;
  }

  @Override
  public String owner(String key) {
    return atOrAfter(key).name();
  }

  @Override
  public List<String> replicas(String key, int count) {
    Set<String> taken = new LinkedHashSet<>();
    Set<String> zones = new HashSet<>();
    Token token = atOrAfter(key);
    for (int step = 0; step < 2 * tokens.size() && taken.size() < count; step++) {
      if (zones.add(token.zone()) || step >= tokens.size()) {
        taken.add(token.name());
      }
      Token next = tokens.higher(token);
      token = next == null ? tokens.first() : next;
    }
    return List.copyOf(taken);
  }

  @Override
  public List<Transfer> transfers(String key, int count, List<String> holders) {
    String source = holders.stream().filter(names::contains).findFirst().orElseThrow();
    return replicas(key, count).stream()
        .filter(replica -> !holders.contains(replica))
        .map(replica -> new Transfer(source, replica))
        .toList();
  }
}
