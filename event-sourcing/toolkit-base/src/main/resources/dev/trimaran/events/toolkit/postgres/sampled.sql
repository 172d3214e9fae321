SELECT attrelid, attnum, attname, attstorage, to_jsonb(a) ->> 'attcompression' AS compression, has_samples
    FROM pg_class t JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_attribute a ON attrelid = t.oid,
      LATERAL (SELECT EXISTS (SELECT FROM pg_stats s
        WHERE (schemaname, tablename, s.attname) = (nspname, relname, a.attname))) samples (has_samples)
    WHERE t.oid IN ('{schema}.events'::regclass, '{schema}.event_tags'::regclass)
      AND attname IN ('data', 'metadata', 'tag') AND (attstattarget IS DISTINCT FROM 0 OR has_samples)
    ORDER BY attname
