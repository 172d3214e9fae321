package dev.trimaran.spring;

/**
 * Source code for {@link GeneratedService}: values and keys whose meaning depends on more than
 * their fields. A row has a type, an expression, and optionally the {@link GeneratedService.Hits}.
 */
final class UnusualClasses {
  static final String VALUES =
      """
      TransientHash | used(r, new TransientHash(r)) | OPTIONAL
      PlainHash | used(r, new PlainHash(r)) | OPTIONAL
      BoxedHash | used(r, new BoxedHash(r)) | OPTIONAL
      FlaggedHash | used(r, new FlaggedHash(r)) | OPTIONAL
      EagerHash | new EagerHash(r) | OPTIONAL
      ComparedHash | new ComparedHash(r) | OPTIONAL
      RestoredHash | new RestoredHash(r) | OPTIONAL
      ClassHash | used(r, new ClassHash()) | OPTIONAL
      RecordHash | new RecordHash(day(r)) | OPTIONAL
      SimpleKey | new SimpleKey(day(r), name(r)) | OPTIONAL
      Interned | Interned.of(name(r)) | OPTIONAL
      InternedRecord | InternedRecord.of(name(r)) | OPTIONAL
      Replaced | Replaced.of(name(r)) | OPTIONAL
      HeldSingleton | HeldSingleton.Holder.ONE | OPTIONAL
      Reattached | new Reattached() | OPTIONAL
      Secretive | new Secretive(r) | OPTIONAL
      ImmutableSet<DayOfWeek> | ImmutableSet.of(day(r), day(r), DayOfWeek.SUNDAY) | OPTIONAL
      ImmutableMultiset<DayOfWeek> | ImmutableMultiset.of(day(r), day(r), DayOfWeek.SUNDAY) | OPTIONAL
      ImmutableMap<DayOfWeek, Long> | ImmutableMap.of(day(r), 1L, DayOfWeek.SUNDAY, 2L) | OPTIONAL
      Multimap<DayOfWeek, Long> | ImmutableListMultimap.of(day(r), 1L, DayOfWeek.SUNDAY, 2L) | OPTIONAL
      Int32Value | used(r, Int32Value.of(r.nextInt())) | OPTIONAL
      ImmutableList<String> | ImmutableList.of(name(r), name(r)) | ON_WRITER
      ImmutableMap<String, Long> | ImmutableMap.of(name(r), 1L, "z", 2L) | ON_WRITER
      TextHash | used(r, new TextHash(r))
      LazyText | used(r, new LazyText(r))
      Constant | pick(r, Constant.ONE, Constant.TWO)
      Validated | new Validated(r)
      Entity | new Entity(r)
      IntEntity | new IntEntity(r)
      Account | new Account(r.nextInt(3), name(r))
      Shared | new Shared(r)
      Set<Grant> | new HashSet<>(List.of(new Grant(r), new Grant(r), new Grant(r)))
      Map<DayOfWeek, Grant> | Map.of(day(r), new Grant(r), DayOfWeek.SUNDAY, new Grant(r))
      """;

  static final String KEYS =
      """
      TransientHash | used(r, new TransientHash(r))
      EagerHash | new EagerHash(r)
      SimpleKey | new SimpleKey(day(r), name(r))
      Constant | pick(r, Constant.ONE, Constant.TWO)
      Entity | new Entity(r)
      ComparedHash | new ComparedHash(r) | OPTIONAL
      RecordHash | new RecordHash(day(r)) | OPTIONAL
      LazyText | used(r, new LazyText(r)) | OPTIONAL
      Account | new Account(r.nextInt(3), name(r)) | OPTIONAL
      CaselessRecord | new CaselessRecord(pick(r, "a", "A", "b")) | OPTIONAL
      Stripped | new Stripped(r) | OPTIONAL
      Unordered | new Unordered(r.nextInt(3), r.nextInt(3)) | OPTIONAL
      Subclass | pick(r, new Entity(r), new Entity(r) {}) | OPTIONAL
      Interned | Interned.of(name(r)) | OPTIONAL
      Int32Value | used(r, Int32Value.of(r.nextInt(3))) | OPTIONAL
      """;

  static final String SOURCE =
      """
      static DayOfWeek day(Random r) { return DayOfWeek.of(r.nextInt(1, 3)); }
      static String name(Random r) { return pick(r, "ada", "bob"); }
      static <T> T used(Random r, T value) { if (r.nextInt(4) > 0) value.hashCode(); return value; }
      static final Map<String, Object> POOL = new HashMap<>();
      static <T> T intern(String name, T value) {
        return (T) POOL.computeIfAbsent(value.getClass() + name, unused -> value);
      }

      public static class Grant implements Serializable {
        final String user; final DayOfWeek day;
        Grant(Random r) { user = name(r); day = day(r); }
        public boolean equals(Object o) {
          return o instanceof Grant g && getClass() == o.getClass() && user.equals(g.user) && day == g.day;
        }
        public int hashCode() { return Objects.hash(user, day); }
      }
      public static class TransientHash extends Grant {
        transient int h;
        TransientHash(Random r) { super(r); }
        public int hashCode() { return h != 0 ? h : (h = super.hashCode()); }
      }
      public static class PlainHash extends Grant {
        int h = -1;
        PlainHash(Random r) { super(r); }
        public int hashCode() { return h != -1 ? h : (h = super.hashCode()); }
      }
      public static class BoxedHash extends Grant {
        Integer h;
        BoxedHash(Random r) { super(r); }
        public int hashCode() { return h != null ? h : (h = super.hashCode()); }
      }
      public static class FlaggedHash extends Grant {
        int h; boolean isKnown;
        FlaggedHash(Random r) { super(r); }
        public int hashCode() { if (!isKnown) h = super.hashCode(); isKnown = true; return h; }
      }
      public static class EagerHash extends Grant {
        final int h = super.hashCode();
        EagerHash(Random r) { super(r); }
        public int hashCode() { return h; }
      }
      public static class ComparedHash extends EagerHash {
        ComparedHash(Random r) { super(r); }
        public boolean equals(Object o) { return o instanceof ComparedHash c && h == c.h && super.equals(o); }
      }
      public static class RestoredHash extends Grant {
        transient int h = super.hashCode();
        RestoredHash(Random r) { super(r); }
        public int hashCode() { return h; }
        private void readObject(ObjectInputStream in) throws Exception {
          in.defaultReadObject(); h = super.hashCode();
        }
      }
      public static class ClassHash {
        int h;
        public boolean equals(Object o) { return o instanceof ClassHash; }
        public int hashCode() { return h != 0 ? h : (h = getClass().hashCode()); }
      }
      public record RecordHash(DayOfWeek day, int h) {
        RecordHash(DayOfWeek day) { this(day, day.hashCode()); }
        public int hashCode() { return h; }
      }
      public static class TextHash {
        final String text; int h;
        TextHash(Random r) { text = name(r); }
        public boolean equals(Object o) { return o instanceof TextHash t && text.equals(t.text); }
        public int hashCode() { return h != 0 ? h : (h = text.hashCode()); }
      }
      public static class LazyText {
        String lower; final String text;
        LazyText(Random r) { text = pick(r, "a", "A", "b"); }
        String lower() { return lower != null ? lower : (lower = text.toLowerCase()); }
        public boolean equals(Object o) { return o instanceof LazyText t && lower().equals(t.lower()); }
        public int hashCode() { return lower().hashCode(); }
      }

      public static class Interned implements Serializable {
        String name;
        static Interned of(String name) { var i = new Interned(); i.name = name; return intern(name, i); }
        private Object readResolve() { return of(name); }
      }
      public record InternedRecord(String name) implements Serializable {
        static InternedRecord of(String name) { return intern(name, new InternedRecord(name)); }
        private Object readResolve() { return of(name); }
      }
      public static class Replaced implements Serializable {
        String name;
        static Replaced of(String name) { var i = new Replaced(); i.name = name; return intern(name, i); }
        private Object writeReplace() { return new Proxy(name); }
        record Proxy(String name) implements Serializable { Object readResolve() { return of(name); } }
      }
      public static class HeldSingleton implements Serializable {
        interface Holder { HeldSingleton ONE = new HeldSingleton(); }
        private Object readResolve() { return Holder.ONE; }
      }
      public static class Reattached implements Serializable {
        transient long process = ProcessHandle.current().pid();
        private void readObject(ObjectInputStream in) throws Exception {
          in.defaultReadObject(); process = ProcessHandle.current().pid();
        }
      }
      public static class Secretive {
        transient String token; transient int uses;
        Secretive(Random r) { token = pick(r, null, name(r)); uses = r.nextInt(2); }
      }
      public static class Validated extends Grant {
        Validated(Random r) { super(r); }
        private void readObject(ObjectInputStream in) throws Exception {
          in.defaultReadObject(); Objects.requireNonNull(user);
        }
      }
      public static class Constant implements Serializable {
        static final Constant ONE = new Constant(), TWO = new Constant();
      }

      public static class Entity {
        Long id; DayOfWeek day; int version;
        Entity(Random r) { id = r.nextLong(3); day = day(r); version = r.nextInt(); }
        public boolean equals(Object o) { return o instanceof Entity e && id != null && id.equals(e.id); }
        public int hashCode() { return Entity.class.hashCode(); }
      }
      public static class IntEntity {
        int id; DayOfWeek day;
        IntEntity(Random r) { id = pick(r, 0, 7, r.nextInt()); day = day(r); }
        public boolean equals(Object o) { return o instanceof IntEntity e && id == e.id; }
        public int hashCode() { return id; }
      }
      public static class Shared {
        Entity owner; List<Entity> rows, sameRows;
        Shared(Random r) { owner = new Entity(r); rows = sameRows = new ArrayList<>(List.of(owner, owner)); }
      }
      public record Account(int id, String name) {
        public boolean equals(Object o) { return o instanceof Account a && id == a.id; }
        public int hashCode() { return id; }
      }
      record CaselessRecord(String id) {
        public boolean equals(Object o) { return o instanceof CaselessRecord c && id.equalsIgnoreCase(c.id); }
        public int hashCode() { return 1; }
      }
      static class Stripped {
        final String id;
        Stripped(Random r) { id = pick(r, "a", " a", "b"); }
        public boolean equals(Object o) { return o instanceof Stripped s && id.strip().equals(s.id.strip()); }
        public int hashCode() { return id.strip().hashCode(); }
      }
      record Unordered(int a, int b) {
        public boolean equals(Object o) {
          return o instanceof Unordered u && (a == u.a && b == u.b || a == u.b && b == u.a);
        }
        public int hashCode() { return a + b; }
      }
      """;

  private UnusualClasses() {}
}
