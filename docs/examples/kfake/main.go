// franz-go's kfake as a program, for Sunder's target file of that name. One process is all brokers.
package main

import (
	"flag"
	"log"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kversion"
)

// kfake advertises what its listener calls its address.
type advertising struct {
	net.Listener
	address net.Addr
}

func (l advertising) Addr() net.Addr { return l.address }

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	listen := flag.String("listen", "127.0.0.1:9092", "the address of each broker, with commas")
	advertise := flag.String("advertise", "127.0.0.1:9092", "what clients are told of each")
	data := flag.String("data", "", "the folder for the logs; without it they stay in memory")
	as := flag.String("as", "", "speak only the requests of this version of Kafka")
	lose := flag.Bool("lose", false, "a planted bug: lose half of each segment at the start")
	flag.Parse()

	if *lose {
		for _, segment := range must(filepath.Glob(*data + "/partitions/*/*.dat")) {
			must(0, os.Truncate(segment, must(os.Stat(segment)).Size()/2))
		}
	}
	own, told := strings.Split(*listen, ","), strings.Split(*advertise, ",")
	options := []kfake.Opt{
		kfake.NumBrokers(len(own)),
		kfake.DataDir(*data),
		kfake.SyncWrites(),
		kfake.WithLogger(kfake.BasicLogger(os.Stdout, kfake.LogLevelWarn)),
		kfake.ListenFn(func(network, _ string) (net.Listener, error) {
			next := advertising{must(net.Listen(network, own[0])), must(net.ResolveTCPAddr(network, told[0]))}
			own, told = own[1:], told[1:]
			return next, nil
		}),
	}
	if *as != "" {
		options = append(options, kfake.MaxVersions(kversion.FromString(*as)))
	}
	defer must(kfake.NewCluster(options...)).Close()

	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, syscall.SIGINT)
	<-stop
}
