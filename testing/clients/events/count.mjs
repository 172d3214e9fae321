// Says how many events there are, and the id of the last.
import lib from "@eventstore/db-client";

const client = lib.EventStoreDBClient.connectionString(
  `esdb://admin:changeit@localhost:${process.argv[2]}?tls=true&tlsCAFile=cert.pem`
);
let count = 0;
let last = "";
for await (const { event } of client.readAll()) {
  count++;
  last = event.id;
}
await client.dispose();
console.log(`${count} events, the last is ${last}`);
