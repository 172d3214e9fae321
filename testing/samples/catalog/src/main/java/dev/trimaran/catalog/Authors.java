package dev.trimaran.catalog;

import java.util.List;
import java.util.Optional;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;

/** Keeps entities, lists and pages in one cache, which every write clears. */
interface Authors extends JpaRepository<Author, Long> {
  @Override
  @Cacheable("authors")
  List<Author> findAll();

  @Override
  @Cacheable("authors")
  Page<Author> findAll(Pageable page);

  @Override
  @Cacheable("authors")
  @EntityGraph(attributePaths = "books")
  Optional<Author> findById(Long id);

  @Override
  @CacheEvict(cacheNames = "authors", allEntries = true)
  <S extends Author> S save(S author);
}
