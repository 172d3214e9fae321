package dev.trimaran.catalog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An entity with a cycle, a field that HTTP responses omit, and a lazy reference. */
@Entity
public class Author {
  @Id private long id;
  private String name = "";
  @JsonIgnore private boolean blocked;

  @ManyToOne(fetch = FetchType.LAZY)
  private @Nullable Author mentor;

  @OneToMany(mappedBy = "author", cascade = CascadeType.ALL, orphanRemoval = true)
  @OrderBy("title")
  private Set<Book> books = new HashSet<>();

  public long getId() {
    return id;
  }

  public void setName(String name) {
    this.name = name;
  }

  public @Nullable Author getMentor() {
    return mentor;
  }

  public Set<Book> getBooks() {
    return books;
  }

  @Override
  public String toString() {
    return blocked ? name + " (blocked)" : name;
  }
}
