// The source of samples.jar, which is checked in because Kotlin's compiler takes longer than the tests.
// Rebuild it with Kotlin 2.2, with the flag that Spring Boot's builds set:
//   kotlinc -java-parameters -jvm-target 21 -language-version 2.1 Samples.kt -d samples.jar
package samples

import java.math.BigDecimal
import java.time.Instant

/** Changes once the samples exist, so that an initializer that runs again gives another time. */
private var now = Instant.parse("2026-01-01T00:00:00Z")

abstract class DomainEvent { val occurredAt: Instant = now }
data class Paid(val order: String, val amount: BigDecimal) : DomainEvent()
data class Booked(val ride: String, val seats: Int = 1, val stops: List<String> = listOf("Oslo"), val floor: Int)
data class Ticket(val title: String, val isUrgent: Boolean = false)
data class Switch(var isOn: Boolean = true, var xPos: Int = 1)
class Lamp { var isLit = false; var level = 3; private set; fun dim() = apply { level = 0; isLit = true } }
@JvmInline value class RideId(val value: String)
@JvmInline value class Cents(val value: Long)
data class Ride(val id: RideId, val fare: Cents, val next: RideId? = null, val tips: Map<RideId, Cents> = emptyMap())
data class Route(val ends: Pair<String, String>, val zones: Set<String>, val size: UInt)
data class Scan(val image: ByteArray)
data class Secret(private val code: String, internal val level: Int)
data class Person(val name: String) { val upper by lazy { name.uppercase() }; val length get() = name.length }
sealed interface Status
object Closed : Status
data object Frozen : Status
data class Open(val since: Instant) : Status
data class Account(val balance: Int, val status: Status, val history: List<Status>)
sealed class Shape(val corners: Int) { object Dot : Shape(0); class Polygon(corners: Int) : Shape(corners) }
data class Drawing(val shapes: List<Shape>)

@JvmField val all: Map<String, Any> = linkedMapOf(
    "inherited" to Paid("7", BigDecimal("1.50")),
    "defaults" to Booked("r", 0, emptyList(), 2),
    "notUrgent" to Ticket("a"),
    "urgent" to Ticket("a", true),
    "mutable" to Switch(false, 0),
    "body" to Lamp().dim(),
    "valueClass" to RideId("r"),
    "valueFields" to Ride(RideId("r"), Cents(5), RideId("s"), mapOf(RideId("t") to Cents(1))),
    "library" to Route("a" to "b", setOf("z", "y", "a"), 3u),
    "bytes" to Scan(byteArrayOf(1, 2)),
    "private" to Secret("x", 2),
    "lazy" to Person("ada").also { it.upper },
    "object" to Closed,
    "objects" to Account(171, Closed, listOf(Frozen, Open(now), Closed)),
    "sealedClass" to Drawing(listOf(Shape.Dot, Shape.Polygon(5))),
).also { now = Instant.parse("2026-02-02T00:00:00Z") }
