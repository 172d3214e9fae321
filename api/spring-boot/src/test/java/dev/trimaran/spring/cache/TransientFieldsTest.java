package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.Codec;
import dev.trimaran.spring.graph.GraphCodec;
import dev.trimaran.spring.graph.UncacheableException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;

/** No transient field reaches a cluster, and no hit differs from the method's result. */
class TransientFieldsTest {
  private static final String SECRET = "SECRET";

  public static class Session {
    public String user = "ada";
    transient @Nullable String token;
    final transient List<String> events = new ArrayList<>();
  }

  static final class Tokens extends AbstractList<String> {
    transient String master = SECRET;

    @Override
    public String get(int index) {
      throw new IndexOutOfBoundsException(index);
    }

    @Override
    public int size() {
      return 0;
    }
  }

  public static final class Lazy {
    public String sealed = "secret";
    private transient @Nullable String opened;

    public String getPlainText() {
      if (opened == null) {
        opened = sealed.toUpperCase(Locale.ROOT);
      }
      return opened;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Lazy lazy && getPlainText().equals(lazy.getPlainText());
    }

    @Override
    public int hashCode() {
      return getPlainText().hashCode();
    }
  }

  public static final class Encrypting implements Serializable {
    private static final long serialVersionUID = 1;
    private transient String password = SECRET;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
      out.writeObject(new StringBuilder(password).reverse().toString());
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      in.defaultReadObject();
      password = new StringBuilder((String) in.readObject()).reverse().toString();
    }
  }

  public static final class Reopened implements Serializable {
    private static final long serialVersionUID = 1;
    public String sealed = "secret";
    private transient String opened = SECRET;

    public String getPlainText() {
      return opened;
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      in.defaultReadObject();
      opened = sealed.toUpperCase(Locale.ROOT);
    }
  }

  /** Each field resembles a lazy one, but a copy would behave differently. */
  static final class Stateful {
    private transient int calls;
    private transient @Nullable List<String> notes;
    private transient @Nullable String login;

    int next() {
      calls++;
      return calls;
    }

    List<String> notes() {
      if (notes == null) {
        notes = new ArrayList<>();
      }
      return notes;
    }

    String logIn() {
      if (login == null) {
        login = SECRET;
      }
      return login;
    }

    boolean isLoggedIn() {
      return login != null;
    }
  }

  static final class Credentials {
    final transient String password;

    Credentials(String password) {
      this.password = password;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Credentials that && password.equals(that.password);
    }

    @Override
    public int hashCode() {
      return password.hashCode();
    }
  }

  private static ClusterValues valuesOf(Class<?> type) {
    return JsonCopiesTest.values(type, Map.of());
  }

  private static <T> T hit(Class<T> type, T value) {
    ClusterValues values = valuesOf(type);
    byte[] entry = values.encode(value);
    assertThat(new String(entry, ISO_8859_1)).doesNotContain(SECRET);
    return type.cast(values.decode(entry));
  }

  private static void assertNotCached(Object value, String reason) {
    ClusterValues values = valuesOf(value.getClass());
    assertThatThrownBy(() -> values.encode(value))
        .isInstanceOf(UncacheableException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void declinesAValueWhoseCopyWouldLackAField() {
    var session = new Session();
    session.token = SECRET;
    assertNotCached(session, "Session.token, because a transient field");
    assertNotCached(List.of(Map.of("a", session)), "Session.token");
    assertNotCached(new Tokens(), "Tokens.master");
    assertNotCached(new Encrypting(), "Encrypting");
  }

  @Test
  void checksEveryValueOfAClass() {
    ClusterValues values = valuesOf(Session.class);
    var session = new Session();
    values.encode(session);
    values.encode(session);
    session.events.add(SECRET);
    assertThatThrownBy(() -> values.encode(session)).hasMessageContaining("Session.events");
  }

  @Test
  void cachesAValueWhoseFieldsAreEmptyWithItsCopyInJson() {
    assertThat(hit(Session.class, new Session()).events).isEmpty();
    byte[] entry = valuesOf(Session.class).encode(new Session());
    assertThat(Codec.of(Session.class).decode(entry).user).isEqualTo("ada");
  }

  @Test
  void cachesAValueThatRecomputesItsFields() {
    var lazy = new Lazy();
    assertThat(hit(Lazy.class, lazy).getPlainText()).isEqualTo(SECRET);
    assertThat(lazy.getPlainText()).isEqualTo(SECRET);
    assertThat(hit(Lazy.class, lazy).getPlainText()).isEqualTo(SECRET);
    assertThat(hit(Reopened.class, new Reopened()).getPlainText()).isEqualTo(SECRET);
  }

  @Test
  void cachesAResponseWhoseHeadersHaveCachedTheirViews() {
    var headers = new HttpHeaders();
    headers.setContentType(MediaType.parseMediaType("text/plain;charset=UTF-8"));
    var response = ResponseEntity.ok().headers(headers).body("tea");
    assertThat(response.getHeaders().getContentType()).isEqualTo(headers.getContentType());
    assertThat(response.getHeaders().headerNames()).hasSize(1);
    assertThat(response.getHeaders().headerSet()).hasSize(1);
    assertThat(hit(ResponseEntity.class, response)).isEqualTo(response);
  }

  @Test
  void declinesFieldsThatOnlyResembleLazyOnes() {
    var counted = new Stateful();
    assertThat(counted.next()).isOne();
    assertNotCached(counted, "Stateful.calls");
    var noted = new Stateful();
    noted.notes().add(SECRET);
    assertNotCached(noted, "Stateful.notes");
    var loggedIn = new Stateful();
    assertThat(loggedIn.logIn()).isEqualTo(SECRET);
    assertThat(loggedIn.isLoggedIn()).isTrue();
    assertNotCached(loggedIn, "Stateful.login");
    var reassigned = new Lazy();
    reassigned.opened = "another";
    assertNotCached(reassigned, "Lazy.opened");
  }

  @Test
  void theLocalCacheKeepsTheFields() {
    GraphCodec local = new GraphCodec(new StaticListableBeanFactory()).local();
    var session = new Session();
    session.token = SECRET;
    assertThat(((Session) local.decode(local.encode(session))).token).isEqualTo(SECRET);
  }

  @Test
  void declinesAKeyWhoseEqualsNeedsAField() {
    assertThatThrownBy(() -> ClusterKeys.of(List.of(new Credentials(SECRET))))
        .isInstanceOf(UncacheableException.class)
        .hasMessageContaining("transient field 'password'");
  }

  @Test
  void writesAKeyWithoutItsLazyField() {
    var upper = new Lazy();
    upper.sealed = SECRET;
    assertThat(ClusterKeys.of(upper))
        .isEqualTo(ClusterKeys.of(new Lazy()))
        .doesNotContain("opened");
  }
}
