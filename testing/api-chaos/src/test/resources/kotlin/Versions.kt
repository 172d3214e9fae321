// The source of versions.jar, which is checked in because Kotlin's compiler takes longer than the tests.
// KotlinVersions describes these classes. Rebuild the jar with the flag that Spring Boot's builds set:
//   kotlinc -java-parameters -jvm-target 21 -language-version 2.1 -cp jackson-annotations.jar Versions.kt -d versions.jar
import com.fasterxml.jackson.annotation.JsonAlias
import com.fasterxml.jackson.annotation.JsonIgnoreProperties
import java.time.Instant

interface Plain { data class Root(val name: String, val cents: Long) }
interface Reordered { data class Root(val cents: Long, val name: String) }
interface Renamed { data class Root(val name: String, val total: Long) }
interface Aliased { data class Root(val name: String, @JsonAlias("cents") val amount: Long) }
interface Narrowed { data class Root(val name: String, val cents: Int) }
interface Fractional { data class Root(val name: String, val cents: Double) }
interface Nullable { data class Root(val name: String, val cents: Int?) }
interface Timed { data class Root(val name: String, val cents: Instant) }
interface Required { data class Root(val name: String, val cents: Long, val city: String) }
interface Defaults {
    data class Root(
        val name: String,
        val cents: Long,
        val seats: Int = 1,
        val isActive: Boolean = true,
        val tags: List<String> = listOf("new"),
        val note: String?,
    )
}
interface Dropped { @JsonIgnoreProperties("cents") data class Root(val name: String, val rank: Int = 3) }
interface Computed { data class Root(val name: String, val cents: Long) { val euros get() = cents / 100 } }

interface Bean { data class Root(var owner: String = "", var count: Int = 0) }
interface GrownBean { data class Root(var owner: String = "", var count: Long = 0, var limit: Int = 100) }
interface RenamedBean { data class Root(var owner: String = "", var size: Int = 0) }

interface Order {
    enum class Status { OPEN, PAID }
    sealed interface Payment
    data class Card(val cents: Long) : Payment
    data class Root(val status: Status, val payments: List<Payment>)
}
interface GrownOrder {
    enum class Status { OPEN, HELD, PAID }
    sealed interface Payment
    data class Card(val cents: Long, val fee: Int = 5) : Payment
    data class Cash(val name: String) : Payment
    data class Root(val status: Status, val payments: List<Payment>)
}
interface RenamedOrder {
    enum class Status { OPEN, PAID }
    sealed interface Payment
    data class Card(val total: Long) : Payment
    data class Root(val status: Status, val payments: List<Payment>)
}
