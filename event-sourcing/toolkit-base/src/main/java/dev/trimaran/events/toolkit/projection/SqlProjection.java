package dev.trimaran.events.toolkit.projection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses a projection that is written entirely in SQL. Special comments, called
 * <em>directives</em>, name the projection and specify which event types each statement handles.
 *
 * <pre>{@code
 * -- projection balances
 * -- events current
 * CREATE TABLE {balances} (account VARCHAR PRIMARY KEY, amount BIGINT NOT NULL);
 *
 * -- on Opened
 * INSERT INTO {balances} VALUES (:account, 0);
 *
 * -- on Deposited, Refunded
 * UPDATE {balances} SET amount = amount + :amount WHERE account = :account;
 * }</pre>
 *
 * <p>A named parameter such as {@code :amount} is bound to the JSON field of the same name in the
 * event's data. Use dots for nested fields, as in {@code :owner.name}. The parameters {@code
 * :$stream}, {@code :$revision}, {@code :$position}, {@code :$id}, {@code :$type} and {@code
 * :$created} refer to properties of the recorded event. {@code :$metadata.tenant} is an entry of
 * the application's metadata, whose key must not contain a hyphen. A missing field is bound as
 * NULL. The event fails instead if it has a field with almost that name which the statement omits.
 *
 * <p>With {@code -- events current}, the statements receive events as Java code does: after the
 * renames, upcasters and removals of the projector's {@code JsonEvents}. An erased event is skipped
 * unless {@code JsonEvents.forgotten} replaces it. The parts of a split event have the same ID,
 * position and revision. With {@code -- events stored}, the statements receive the stored names and
 * fields, and no erased events. A file without either line gets the stored form, and does not start
 * if one of its types was renamed, changed or removed.
 *
 * <p>The statements under {@code -- on $forgotten} run for each erasure, as {@link
 * Projection#onForgotten} describes. {@code :$subject} is the erased subject there, and the event's
 * subject in other rules.
 *
 * <p>The line {@code -- allow hidden rows} stands for {@link Projection#allowHiddenRows}, and
 * {@code -- independent streams} for {@link Projection#independentStreams}.
 *
 * <p>An unquoted event type may contain Unicode letters, digits and the characters {@code
 * _$.:/+@#-}. Put other types in double quotes: {@code -- on "Order Placed"}. A projection does not
 * start if an unquoted type has no event and looks like a mistake, such as a misspelling of another
 * type.
 */
public final class SqlProjection {

  /**
   * Matches an event type or a name in a directive: either letters, digits and common separators,
   * or any text in double quotes.
   */
  private static final Pattern WORD = SqlText.pattern("\"([^\"]+)\"|[\\w$.:/+@#-]+");

  private static final Pattern DIRECTIVE =
      Pattern.compile(
          "--\\s*(?<kind>projection|version|on)\\s+(?<words>(?:%1$s)(?:\\s*,\\s*(?:%1$s))*)\\s*"
              .formatted(WORD.pattern()),
          Pattern.UNICODE_CHARACTER_CLASS);

  /** Any other comment that begins with "events" is an ordinary comment. */
  private static final Pattern FORM =
      SqlText.pattern("--\\s*events[\\s:=]+(current|stored)[\\s;]*(?:--.*)?");

  private static final Pattern HIDDEN_ROWS =
      SqlText.pattern("--\\s*allow\\s+hidden\\s+rows[\\s;]*");

  private static final Pattern INDEPENDENT_STREAMS =
      SqlText.pattern("--\\s*independent\\s+streams[\\s;]*");

  /** The directives that apply to the whole file. Each number is written as 1. */
  private static final List<String> HEADERS =
      List.of(
          "version 1",
          "events current",
          "events stored",
          "allow hidden rows",
          "independent streams");

  /** A rule in a comment of the wrong kind or place, or with a misspelled keyword. */
  private static final Pattern LOST_RULE =
      Pattern.compile(
          "(?:--+|/\\*+)\\s*(?:on[\\s_]*|(?:no|om|onn|when)\\s+)"
              + "\\p{Lu}\\p{Ll}\\w*(?:\\s*,\\s*\\w+)*[\\s:*/]*");

  /** A statement that has no effect on new tables, unless the schema has inserted rows. */
  private static final Pattern CHANGES_ROWS = SqlText.pattern("(?:UPDATE|DELETE\\s+FROM)\\s+\\{");

  /** A comment that looks like a misspelled directive. */
  private static final Pattern MALFORMED_DIRECTIVE =
      SqlText.pattern("\\s*--\\s*(projection|version|on)\\b.*");

  /**
   * Matches named parameters and question marks. It also matches casts ({@code ::}) and array slice
   * bounds ({@code [1:2]}), so that their colons are not mistaken for parameters. A hyphen is a
   * minus sign, except in a metadata key.
   */
  private static final Pattern PARAMETER =
      SqlText.pattern(
          "::|(?<=[\\d\\[]):\\d|\\?\\??|:(\\$metadata\\.\\w+(?:[.-]\\w+)*|[\\w$]+(?:\\.[\\w$]+)*)");

  private static final Pattern TRANSACTION_CONTROL =
      SqlText.pattern("(?:BEGIN|START\\s+TRANSACTION|COMMIT|END|ROLLBACK(?!\\s+TO))\\b");

  /** The rule for erasures. No query returns an event whose type starts with a dollar sign. */
  static final String FORGOTTEN = "$forgotten";

  private static final List<String> ERASURE_PARAMETERS =
      List.of("$subject", "$created", "$position", "$id");

  private SqlProjection() {}

  /** A statement with {@code ?} placeholders, and the parameter name for each placeholder. */
  private record Statement(String sql, List<String> names, TextParameters texts) {}

  /** The statements under one {@code -- on} directive. */
  private record Section(String directive, List<String> types, String sql) {}

  /**
   * Parses a projection.
   *
   * @throws ProjectionException if the text is malformed
   */
  public static Projection parse(String text) {
    String script = String.join("\n", text.replaceFirst("^\\uFEFF", "").lines().toList());
    Map<String, String> header = new HashMap<>();
    List<Section> sections = new ArrayList<>();
    List<String> types = List.of(); // empty for the first section, which is the schema
    String rule = "";
    int start = 0;
    for (Matcher token = SqlText.OPAQUE.matcher(script); token.find(); ) {
      Matcher directive = directive(script, token);
      if (directive == null) {
        continue;
      }
      String kind = directive.group("kind");
      if (kind.equals("on")) {
        sections.add(new Section(rule, types, script.substring(start, token.start())));
        rule = token.group().strip();
        types = words(directive.group("words"));
        start = token.end();
      } else if (header.put(kind, directive.group("words")) != null) {
        throw new ProjectionException(
            "there are two '-- %s' lines, but a file can define only one projection"
                .formatted(kind));
      }
    }
    sections.add(new Section(rule, types, script.substring(start)));
    String name = header.get("projection");
    if (name == null || sections.size() == 1) {
      throw new ProjectionException(
          "a SQL projection needs a '-- projection NAME' line and at least one '-- on EVENT_TYPE'"
              + " line");
    }
    Projection projection =
        createProjection(name)
            .version(parseVersion(header.getOrDefault("version", "1")))
            .schema(schema(sections.removeFirst().sql()));
    Map<String, Handler<EventValues>> handlers = new LinkedHashMap<>();
    Map<String, List<Statement>> rules = byType(sections);
    List<Statement> erasure = rules.remove(FORGOTTEN);
    if (erasure != null) {
      erasure.forEach(SqlProjection::checkErasureStatement);
      projection = projection.onForgotten((_, db) -> run(erasure, new EventValues(db.event()), db));
    }
    rules.forEach(
        (type, statements) -> handlers.put(type, (values, db) -> run(statements, values, db)));
    if (hasLine(script, HIDDEN_ROWS)) {
      projection = projection.allowHiddenRows();
    }
    if (hasLine(script, INDEPENDENT_STREAMS)) {
      projection = projection.independentStreams();
    }
    return projection.with(new SqlHandlers(form(script), handlers, script));
  }

  private static boolean hasLine(String script, Pattern line) {
    return SqlText.OPAQUE
        .matcher(script)
        .results()
        .anyMatch(token -> line.matcher(token.group()).matches());
  }

  /**
   * Returns whether a projection's text has the line {@code -- events current}. Its rows then
   * depend on the projector's serializer.
   */
  public static boolean usesCurrentForms(Projection projection) {
    return projection.sql().usesCurrentForms();
  }

  private static SqlHandlers.Form form(String script) {
    List<SqlHandlers.Form> forms =
        SqlText.OPAQUE
            .matcher(script)
            .results()
            .map(token -> FORM.matcher(token.group()))
            .filter(Matcher::matches)
            .map(line -> SqlHandlers.Form.valueOf(line.group(1).toUpperCase(Locale.ROOT)))
            .distinct()
            .toList();
    if (forms.size() > 1) {
      throw new ProjectionException(
          "'-- events current' and '-- events stored' each apply to the whole file: remove one");
    }
    return forms.isEmpty() ? SqlHandlers.Form.UNSPECIFIED : forms.getFirst();
  }

  /**
   * Parses a token as a directive, which is a comment such as {@code -- on Opened} on a line of its
   * own. Returns null if the token is not a directive.
   */
  private static @Nullable Matcher directive(String script, MatchResult token) {
    boolean isLostRule = LOST_RULE.matcher(token.group()).matches();
    if (!script.startsWith("--", token.start()) && !isLostRule) {
      return null;
    }
    String line = script.substring(script.lastIndexOf('\n', token.start()) + 1, token.end());
    Matcher directive = DIRECTIVE.matcher(line);
    if (directive.matches()) {
      return directive;
    }
    if (isLostRule || MALFORMED_DIRECTIVE.matcher(line).matches()) {
      throw new ProjectionException(
"""
'%s' is not a valid directive: write '-- on TYPE, TYPE' in lowercase at the start of the \
line, and put double quotes around a type that contains spaces or punctuation. If the line \
is an ordinary comment, start it with a different word\
"""
              .formatted(line.strip()));
    }
    rejectMisspelledHeader(token.group());
    return null;
  }

  private static void rejectMisspelledHeader(String comment) {
    if (Stream.of(FORM, HIDDEN_ROWS, INDEPENDENT_STREAMS)
        .anyMatch(each -> each.matcher(comment).matches())) {
      return;
    }
    String text = comment.replaceAll("\\d+", "1");
    for (String header : HEADERS) {
      if (UnmatchedRules.isTypo(text, header) && header.contains("1") == text.contains("1")) {
        throw new ProjectionException(
            "'%s' looks like a misspelled directive: write '-- %s', or reword the comment"
                .formatted(comment.strip(), header.replace("1", "NUMBER")));
      }
    }
  }

  private static List<String> words(String list) {
    return WORD.matcher(list)
        .results()
        .map(word -> word.group(1) == null ? word.group() : word.group(1))
        .distinct()
        .toList();
  }

  private static Projection createProjection(String name) {
    try {
      return Projection.named(name);
    } catch (IllegalArgumentException e) {
      throw new ProjectionException(
          "'-- projection " + name + "' is invalid: " + e.getMessage(), e);
    }
  }

  private static String[] schema(String script) {
    List<Statement> statements = statements(script);
    boolean mayHaveRows = false;
    for (Statement statement : statements) {
      mayHaveRows |=
          SqlText.pattern("\\b(?:INSERT|MERGE|SELECT)\\b").matcher(statement.sql()).find();
      if (!mayHaveRows
          && statement.names().isEmpty()
          && CHANGES_ROWS.matcher(statement.sql()).lookingAt()) {
        throw new ProjectionException(
            "'%s' would run only once, on an empty table: write an '-- on EVENT_TYPE' line above it"
                .formatted(statement.sql()));
      }
      if (!statement.names().isEmpty()) {
        throw new ProjectionException(
            ":%s refers to an event field, so its statement needs an '-- on EVENT_TYPE' line above it"
                .formatted(statement.names().getFirst()));
      }
    }
    return statements.stream().map(Statement::sql).toArray(String[]::new);
  }

  /**
   * Groups the statements by event type. If a type appears in several sections, the statements of
   * those sections run in file order.
   */
  private static Map<String, List<Statement>> byType(List<Section> sections) {
    Map<String, List<Statement>> byType = new LinkedHashMap<>();
    for (Section section : sections) {
      List<Statement> statements = statements(section.sql());
      if (statements.isEmpty()) {
        throw new ProjectionException(
            """
            '%s' has no statement, because each '-- on' line begins a new rule: write '-- on TYPE, \
            TYPE' for types that share statements, start a comment with a different word, or remove \
            the line\
            """
                .formatted(section.directive()));
      }
      if (section.directive().matches(".*[:.](?:\\s*,[^\"]*)?")) {
        throw new ProjectionException(
            "'%s' has a type that ends in punctuation: remove it, or put double quotes around the type"
                .formatted(section.directive()));
      }
      for (Statement statement : statements) {
        checkHandlerStatement(statement.sql());
      }
      for (String type : section.types()) {
        byType.computeIfAbsent(type, _ -> new ArrayList<>()).addAll(statements);
      }
    }
    return byType;
  }

  /** A field would be NULL, so the statement would erase nothing. */
  private static void checkErasureStatement(Statement statement) {
    for (String name : statement.names()) {
      if (!ERASURE_PARAMETERS.contains(name)) {
        throw new ProjectionException(
            ":%s has no value under '-- on %s', because an erasure has no fields: use :$subject"
                .formatted(name, FORGOTTEN));
      }
    }
  }

  private static void checkHandlerStatement(String sql) {
    if (TRANSACTION_CONTROL.matcher(sql).lookingAt()) {
      throw new ProjectionException(
          "remove '%s': the projector commits each event together with its checkpoint"
              .formatted(sql));
    }
    List<String> created = TableNames.createdTables(List.of(sql));
    if (!created.isEmpty()) {
      throw new ProjectionException(
          "CREATE TABLE {%s} would run for every event: move it above the first '-- on' line"
              .formatted(created.getFirst()));
    }
  }

  private static int parseVersion(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new ProjectionException(
          "'-- version " + text + "' is invalid: the version must be a number");
    }
  }

  private static List<Statement> statements(String script) {
    return SqlText.statements(script).stream().map(SqlProjection::statement).toList();
  }

  private static Statement statement(String text) {
    List<String> names = new ArrayList<>();
    var sql = new StringBuilder();
    int done = 0;
    for (Matcher token = PARAMETER.matcher(SqlText.withoutQuotes(text)); token.find(); ) {
      if (token.group().equals("?")) {
        throw new ProjectionException(
            "'?' placeholders are not supported in: %s; use a named event field, such as :account"
                .formatted(text));
      }
      if (token.group().matches(".*-[\\d.]+")) {
        throw new ProjectionException(
            """
            %s could be a metadata key or a subtraction: put spaces around a minus sign, and read a \
            key that ends in a hyphen and digits in Java\
            """
                .formatted(token.group()));
      }
      if (token.group(1) != null) {
        names.add(token.group(1));
        sql.append(text, done, token.start()).append('?');
        done = token.end();
      }
    }
    return new Statement(
        sql.append(text.substring(done)).toString(), List.copyOf(names), new TextParameters());
  }

  private static void run(List<Statement> statements, EventValues values, ReadModel db)
      throws Exception {
    for (Statement statement : statements) {
      db.enqueue(statement.sql(), values.get(statement.names()), statement.texts());
    }
  }
}
