package dev.trimaran.catalog;

import static java.util.Objects.requireNonNull;

import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import org.hibernate.LazyInitializationException;
import org.hibernate.SessionFactory;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Prints what the repository returns, and how many SQL statements that took. */
@RestController
record CatalogController(
    Authors authors,
    EntityManagerFactory database,
    TransactionTemplate transactions,
    JdbcClient sql) {
  @GetMapping("/authors")
  String read() {
    var statistics = database.unwrap(SessionFactory.class).getStatistics();
    statistics.clear();
    // After getReferenceById, the finder returns a proxy.
    Author author =
        requireNonNull(
            transactions.execute(
                status -> authors.findById(authors.getReferenceById(2L).getId()).orElseThrow()));
    Author mentor = requireNonNull(author.getMentor());
    var page = authors.findAll(PageRequest.of(1, 1, Sort.by("id")));
    return "%s; %s of %s; %s; mentor %s is %s; tags are %s; %s statements"
        .formatted(
            authors.findAll(),
            page.getContent(),
            page.getTotalElements(),
            author.getBooks(),
            mentor.getId(),
            text(mentor),
            text(author.getBooks().iterator().next().getTags()),
            statistics.getPrepareStatementCount());
  }

  private static String text(Object association) {
    try {
      return association.toString();
    } catch (LazyInitializationException e) {
      return "not loaded";
    }
  }

  /** Saves a cached entity, which must not delete the rows that were not loaded. */
  @PostMapping("/rename")
  List<?> rename() {
    Author author = authors.findById(2L).orElseThrow();
    author.setName("renamed");
    authors.save(author);
    return sql.sql("SELECT tags FROM book_tags").query(String.class).list();
  }
}
