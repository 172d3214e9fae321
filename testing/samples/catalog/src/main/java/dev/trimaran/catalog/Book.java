package dev.trimaran.catalog;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entity with a collection that the repository does not load. */
@Entity
public class Book {
  @Id private long id;
  private String title = "";

  @ManyToOne(fetch = FetchType.LAZY)
  private @Nullable Author author;

  @ElementCollection private List<String> tags = new ArrayList<>();

  public List<String> getTags() {
    return Collections.unmodifiableList(tags);
  }

  @Override
  public String toString() {
    return id + ":" + title + " by " + author;
  }
}
