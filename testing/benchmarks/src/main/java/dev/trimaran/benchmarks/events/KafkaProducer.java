package dev.trimaran.benchmarks.events;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * A producer that waits for the broker's acknowledgment of each message. It loads Kafka's client
 * from the broker's jars, so that Trimaran's build and archive do not need that library.
 */
final class KafkaProducer implements Closeable {

  private static final String PACKAGE = "org.apache.kafka.clients.producer.";

  private final Closeable producer;
  private final Constructor<?> newRecord;
  private final Method send;

  static ClassLoader loader(Path jars) throws IOException {
    List<URL> urls = new ArrayList<>();
    try (var files = Files.newDirectoryStream(jars, "*.jar")) {
      for (Path jar : files) {
        urls.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), KafkaProducer.class.getClassLoader());
  }

  KafkaProducer(ClassLoader kafka, String broker) throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(kafka); // Kafka uses it for the classes that its settings name.
    try {
      String serializer = "org.apache.kafka.common.serialization.ByteArraySerializer";
      Map<String, Object> settings =
          Map.of(
              "bootstrap.servers",
              broker,
              "acks",
              "all",
              "linger.ms",
              0,
              "max.block.ms",
              5_000,
              "key.serializer",
              serializer,
              "value.serializer",
              serializer);
      Class<?> type = kafka.loadClass(PACKAGE + "KafkaProducer");
      Class<?> record = kafka.loadClass(PACKAGE + "ProducerRecord");
      newRecord = record.getConstructor(String.class, Object.class);
      send = type.getMethod("send", record);
      producer = (Closeable) type.getConstructor(Map.class).newInstance(settings);
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot start Kafka's client from the directory of --kafka: " + e, e);
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  Future<?> send(String topic, byte[] value) throws ExecutionException {
    try {
      return (Future<?>) send.invoke(producer, newRecord.newInstance(topic, value));
    } catch (ReflectiveOperationException e) {
      throw new ExecutionException(e.getCause());
    }
  }

  @Override
  public void close() throws IOException {
    producer.close();
  }
}
