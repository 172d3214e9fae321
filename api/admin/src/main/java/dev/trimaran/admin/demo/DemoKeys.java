package dev.trimaran.admin.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.kv.EtcdCall;
import dev.trimaran.client.kv.EtcdClient;
import dev.trimaran.client.kv.EtcdMessage;
import java.util.BitSet;
import java.util.Locale;

/** The demo's workload for the key-value store. */
record DemoKeys(EtcdClient client) implements RecordedLoad.Target {

  private static final int BATCH_SIZE = 2_000;

  private static byte[] key(int number) {
    return String.format(Locale.ROOT, "demo/%09d", number).getBytes(UTF_8);
  }

  @Override
  public void write(int number) {
    byte[] value = Integer.toString(number).getBytes(UTF_8);
    client.call(EtcdCall.PUT, new EtcdMessage().with("key", key(number)).with("value", value));
  }

  @Override
  public BitSet read(int from, int end) {
    BitSet found = new BitSet();
    for (int first = from; first < end; first += BATCH_SIZE) {
      var range =
          new EtcdMessage().with("key", key(first)).with("range_end", key(first + BATCH_SIZE));
      for (EtcdMessage each : client.call(EtcdCall.RANGE, range).messages("kvs")) {
        String value = new String(each.bytes("value"), UTF_8);
        if (value.matches("\\d{1,9}")) {
          found.set(Integer.parseInt(value));
        }
      }
    }
    return found;
  }
}
