// The same project as pom.xml. Gradle puts every jar that has a module name on the module path.
plugins { application }

repositories {
    mavenCentral()
    mavenLocal()
}

dependencies {
    implementation(platform("dev.trimaran:trimaran-bom:${property("revision")}"))
    implementation(enforcedPlatform("io.netty:netty-bom:4.2.17.Final"))
    implementation("dev.trimaran:trimaran-cache-node")
    implementation("dev.trimaran:trimaran-embedded")
    implementation("dev.trimaran:trimaran-event-sourcing-embedded")
    implementation("dev.trimaran:trimaran-io")
    implementation("dev.trimaran:trimaran-raft-client")
    implementation("dev.trimaran:trimaran-raft-node")
    implementation("dev.trimaran:trimaran-testcluster")
    testImplementation("org.junit.jupiter:junit-jupiter:6.1.3")
    testImplementation("org.redisson:redisson:4.9.0")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

application {
    mainModule = "dev.trimaran.modular"
    mainClass = "dev.trimaran.modular.Main"
}

tasks.test {
    useJUnitPlatform()
    testLogging.setExceptionFormat("full")
}
