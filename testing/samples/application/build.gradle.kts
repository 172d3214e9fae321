// The same project as pom.xml, for .ci/check-bundle.
plugins { java }

repositories {
    mavenCentral()
    mavenLocal()
}

dependencies {
    implementation(platform("dev.trimaran:trimaran-bom:${property("revision")}"))
    implementation(platform("org.springframework.boot:spring-boot-dependencies:4.2.1"))
    implementation("org.springframework.boot:spring-boot-starter-actuator")
    implementation("org.springframework.boot:spring-boot-starter-cache")
    implementation("org.springframework.boot:spring-boot-starter-flyway")
    implementation("org.springframework.boot:spring-boot-starter-jdbc")
    implementation("com.h2database:h2")
    implementation("dev.trimaran:trimaran-spring-boot-starter")
    implementation("dev.trimaran:trimaran-event-sourcing-embedded")
    implementation("dev.trimaran:trimaran-cache-node")
    implementation("dev.trimaran:trimaran-raft-client")
    testImplementation("org.springframework.boot:spring-boot-starter-test")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

tasks.compileJava { options.compilerArgs.add("-parameters") }

tasks.test {
    useJUnitPlatform()
    testLogging.setExceptionFormat("full")
}
