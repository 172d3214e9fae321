/** A member of a Trimaran cluster inside an application. */
open module dev.trimaran.embedded {
  requires transitive dev.trimaran.client;
  requires org.slf4j;

  // The server is loaded from nested jars, which cannot declare that they need these.
  requires java.naming;
  requires java.net.http;
  requires jdk.management;
  requires jdk.net;

  exports dev.trimaran.embedded;
}
