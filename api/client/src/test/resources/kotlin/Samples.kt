// The source of samples.jar, which is checked in because Kotlin's compiler takes longer than the tests.
// Rebuild it with Kotlin 2.1, with the flag that Spring Boot's builds set:
//   kotlinc -java-parameters -jvm-target 21 Samples.kt -d samples.jar
package samples

import com.fasterxml.jackson.annotation.JsonInclude
import java.util.UUID

@JvmInline value class Id(val value: String)
data class Plan(val name: String, val tags: List<String> = emptyList(), val limit: Int = 100)
data class User(val name: String, val isActive: Boolean = true, val limit: Int = 100)
data class Order(val id: Id, val parts: List<Id> = emptyList(), val parent: Id? = null)
data class Names(val xPos: Int = 1, val URL: String = "", internal val level: Int = 1)
data class Bean(var isOn: Boolean = true, var id: Id = Id(""), var xPos: Int = 1, var limit: Int = 100)
data class Route(val ends: Pair<String, String>)
data class Count(val size: UInt)
data class Person(val id: Id, val name: String) {
    val upper by lazy { name.uppercase() }
    private val unused: String by lazy { error("must not be computed") }
}
data class Token(val name: String) {
    val secret by lazy { UUID.randomUUID().toString() }
}
data class Loose(val content: Any)

@JsonInclude(JsonInclude.Include.NON_NULL)
data class Sparse(val name: String, val note: String? = "none")

sealed interface State
object Idle : State
data class Job(val state: State, val isUrgent: Boolean)

@JvmField
val all = mapOf(
    "plan" to Plan("a"),
    "inactive" to User("a", false),
    "active" to User("a", true),
    "id" to Id("a"),
    "order" to Order(Id("a")),
    "orders" to Order(Id("a"), listOf(Id("b")), Id("c")),
    "zeros" to Names(0, "u", 0),
    "names" to Names(2, "u", 3),
    "bean" to Bean(false, Id("a"), 2),
    "route" to Route("a" to "b"),
    "count" to Count(UInt.MAX_VALUE),
    "person" to Person(Id("a"), "b"),
    "token" to Token("a"),
    "loose" to Loose(1L),
    "sparse" to Sparse("a", null),
    "job" to Job(Idle, false),
    "urgent" to Job(Idle, true),
)
